using ActorDist.Core.Consensus;

namespace ActorDist.Management.Commands;

/// <summary>The category of a command's failure, so that scripts can handle each differently.</summary>
internal enum CommandFault
{
    /// <summary>The requested resource does not exist.</summary>
    Absent,

    /// <summary>The command was rejected or certainly had no effect.</summary>
    Refused,

    /// <summary>The command may have taken effect.</summary>
    Unknown,
}

/// <summary>Maps store outcomes to command faults.</summary>
internal static class CommandFaults
{
    /// <summary>Returns the fault for an unsuccessful outcome.</summary>
    public static CommandFault Of(OutcomeKind outcome) => outcome == OutcomeKind.Unknown ? CommandFault.Unknown : CommandFault.Refused;
}
