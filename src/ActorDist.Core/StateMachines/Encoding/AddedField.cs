namespace ActorDist.Core.StateMachines.Encoding;

/// <summary>The names of all <see cref="AddedFields"/>. The numbers are stored, so never reuse one.</summary>
internal enum AddedField
{
    /// <summary>In a scaling group: the hashes of the names that it had before. Since cluster version 8.</summary>
    FormerNames = 1,

    /// <summary>In a command that configures a group: present if a rename must record the old name. Since cluster version 8.</summary>
    KeepsFormerName = 2,

    /// <summary>In a text: the edits after its history was frozen. Since cluster version 9.</summary>
    TextOverlay = 3,

    /// <summary>In a register's state: the history and the call numbers of acknowledged keys. Since cluster version 11.</summary>
    AcknowledgedCalls = 4,

    /// <summary>In a scaling group: the number and the sum of the requests that it has applied.</summary>
    RequestTotals = 5,
}
