using System.Collections.Frozen;
using System.Diagnostics.CodeAnalysis;

namespace ActorDist.Core.StateMachines;

/// <summary>The state machines of a node by kind. Every node of a cluster must have the same ones.</summary>
internal sealed class StateMachineSet
{
    private readonly FrozenDictionary<string, IStateMachine> _machines;

    /// <summary>Collects the machines; two of one kind are an error.</summary>
    public StateMachineSet(params IEnumerable<IStateMachine> machines) =>
        _machines = machines.ToFrozenDictionary(machine => machine.Kind, StringComparer.Ordinal);

    /// <summary>The kinds served.</summary>
    public IEnumerable<string> Kinds => _machines.Keys;

    /// <summary>A kind that only other nodes know gets full support, which is right for any kind.</summary>
    public StaleReadSupport StaleReadsOf(ReadOnlySpan<char> kind) =>
        TryGet(kind, out var machine) ? machine.StaleReads : StaleReadSupport.Always;

    /// <summary>Finds the machine of a kind.</summary>
    public bool TryGet(ReadOnlySpan<char> kind, [NotNullWhen(true)] out IStateMachine? machine) =>
#if NET9_0_OR_GREATER
        _machines.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(kind, out machine);
#else
        _machines.TryGetValue(kind.ToString(), out machine);
#endif
}
