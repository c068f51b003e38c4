using ActorDist.Core.StateMachines;

namespace ActorDist.Autoscale.GroupAccess.Naming;

/// <summary>The register <c>autoscale-renamed/TENANT/ID</c> exists if that group may have been renamed.</summary>
internal sealed class RenameMarkStateMachine : IStateMachine
{
    public const string KindName = "autoscale-renamed";

    private const byte Format = 1;

    /// <summary>The command, and also the register's content.</summary>
    public static ReadOnlyMemory<byte> Mark { get; } = new[] { Format };

    public string Kind => KindName;

    public bool IsRead(ReadOnlySpan<byte> body)
    {
        if (body is not [Format])
            throw new FormatException($"the command is not a rename mark of format {Format}");
        return false;
    }

    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body) =>
        current.Exists ? Transition.Unchanged(default) : Transition.Changed(Mark, default);
}
