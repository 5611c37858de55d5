internal import Syntax

/// The spellings of a Boolean that Ansible's `bool` filter accepts (module_utils/parsing/convert_bool.py).
package enum LooseBoolean {
  /// Returns `nil` for any other text.
  package static func parse(_ text: String) -> Bool? {
    switch text.inLowercase {
    case "true", "yes", "on", "1", "y", "t", "1.0": true
    case "false", "no", "off", "0", "n", "f", "0.0": false
    default: nil
    }
  }
}
