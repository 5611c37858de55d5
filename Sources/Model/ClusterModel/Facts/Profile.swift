/// The strictness of the rules. The value `auto` in a file or a flag lets haplan choose.
public enum Profile: String, CaseIterable, Hashable, Sendable {
  case lab, standard, prod
}
