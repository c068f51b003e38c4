using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Commands;

/// <summary>What is known after a command that did not do what was asked; scripts go on differently after each.</summary>
public enum CommandFault
{
    /// <summary>What was asked for is not there.</summary>
    Absent,

    /// <summary>It was refused, or certainly had no effect.</summary>
    Refused,

    /// <summary>It may or may not have been done.</summary>
    Unknown,
}

/// <summary>Outcomes of the stores as faults.</summary>
public static class CommandFaults
{
    /// <summary>What an outcome that is not done means for who asked.</summary>
    public static CommandFault Of(OutcomeKind outcome) => outcome == OutcomeKind.Unknown ? CommandFault.Unknown : CommandFault.Refused;
}
