import CheckPipeline
import ProjectConfig

extension Baseline {
  /// Reads a baseline file. If it is invalid, prints its problems and throws exit status 2.
  static func readOrExit(_ path: String) throws(ExitStatus) -> Baseline {
    do throws(ConfigurationFinder.Fault) {
      return try read(path)
    } catch {
      throw Output.printDiagnostics([error])
    }
  }
}
