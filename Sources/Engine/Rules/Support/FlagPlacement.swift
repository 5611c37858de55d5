import ClusterModel
import FaultTolerance
import Syntax

/// Finds the places in the user's files that give some flags to every replica of some components.
struct FlagPlacement {
  private let flags: [FlagAssignment]
  private let components: [Component]
  private let view: ClusterView

  init(_ flags: [FlagAssignment], on components: [Component], in view: ClusterView) {
    self.flags = flags
    // An installer's config does not reach an etcd that the installer does not run.
    isInstalled = components != [.etcd] || view.cluster.installerRunsEtcd
    self.components = components
    self.view = view
  }

  private let isInstalled: Bool
  private var cluster: Cluster { view.cluster }

  /// The editable sections of the input's configs that take any of the flags.
  var sections: [Located<FlagSection>] {
    guard isInstalled else { return [] }
    return cluster.stated.flagSections.filter { section in
      section.value.isEditable && components.contains(section.value.component)
        && flags.contains { section.value.takes($0.name) }
    }.uniqued
  }

  /// The lines for a user who makes the change.
  var configLines: [ConfigLines] {
    isInstalled ? cluster.configLines(setting: flags, on: components) : []
  }

  /// The changes that set each flag where it is written, or else add it; `nil` if a replica has no place for one.
  var changes: [Change]? {
    var changes: [Change] = []
    for invocation in components.flatMap(cluster.invocations) {
      for flag in flags {
        if let index = flagSet(for: flag, of: invocation) {
          changes.append(.setFlag(flagSet: index, name: flag.name, value: flag.value))
        } else if !sections.contains(where: { $0.value.component == invocation.component }) {
          return nil
        }
      }
    }
    changes = changes.uniqued + changesToSections(besides: changes)
    return changes.isEmpty ? nil : changes
  }

  /// Returns the flag set that has a flag, or that has another of the flags, or else the replica's list of arguments.
  private func flagSet(for flag: FlagAssignment, of invocation: Invocation) -> Int? {
    let written = ([flag] + flags).first { view.isWritten($0.name, in: invocation) }
    guard let written, let index = invocation.flag(written.name)?.flagSet else {
      return view.argumentList(of: invocation)
    }
    return written != flag && hasOwnKey(flag, besides: cluster.flagSets[index]) ? nil : index
  }

  /// Returns whether a flag belongs under a key of its own, and not in the same config's mapping of extra arguments.
  private func hasOwnKey(_ flag: FlagAssignment, besides set: FlagSet) -> Bool {
    guard case .mapping = set.style else { return false }

    return sections.map(\.value).contains {
      $0.component == set.component && $0.format == set.format && $0.hasFields
        && $0.takes(flag.name)
    }
  }

  /// Returns the changes to the sections that the other changes leave out. The installer would otherwise undo an
  /// edit to a manifest when it generates that again.
  func changesToSections(besides changes: [Change]) -> [Change] {
    let missing = sections.map { section in
      (
        section: section,
        flags: flags.filter { section.value.takes($0.name) && !isSet($0, in: section, by: changes) }
      )
    }.filter { !$0.flags.isEmpty }
    return missing.isEmpty
      ? [] : [.addFlags(missing.map { SectionFlags($0.flags, in: $0.section) })]
  }

  /// Returns whether one of the changes gives the config of a section a flag.
  private func isSet(_ flag: FlagAssignment, in section: Located<FlagSection>, by changes: [Change])
    -> Bool
  {
    let ownSets = cluster.flagSets(in: section)
    return changes.contains { change in
      guard case .setFlag(let index, flag.name, _) = change else { return false }
      let isScattered = section.value.hasFields || section.value.patchList != nil
      guard isScattered else { return ownSets.contains(index) }

      let set = cluster.flagSets[index]
      // kubespray passes a variable's value as well as an extra argument, and kubeadm may put either last.
      let isBesideVariable = section.value.keys.isEmpty && hasOwnKey(flag, besides: set)
      return set.component == section.value.component && set.format == section.value.format
        && !isBesideVariable
    }
  }

  /// Returns the names of the installer's keys that some changes write.
  func names(writtenBy changes: [Change]) -> [String] {
    sections.flatMap { section in
      let added = changes.flatMap(\.addedFlags).filter { $0.section == section }.flatMap(\.flags)
      let inPlace = flags.filter { isSet($0, in: section, by: changes) }
      let written = flags.filter { added.contains($0) || inPlace.contains($0) }.map(\.name)
      return written.isEmpty ? [] : section.value.names(setting: written)
    }.uniqued
  }
}

extension ClusterView {
  /// Returns the index of a list of arguments that can get more flags, unless it is that of a running process.
  func argumentList(of invocation: Invocation) -> Int? {
    invocation.layers.last { layer in
      let set = cluster.flagSets[layer]
      return set.style.isCommand && !set.isRunning
        && (set.format != .haplan || set.machines == .all)
    }
  }
}
