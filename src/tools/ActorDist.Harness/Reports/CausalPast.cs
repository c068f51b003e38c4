using System.Globalization;
using ActorDist.Core.Clocks;
using ActorDist.Verification.Histories;

namespace ActorDist.Harness.Reports;

/// <summary>
/// Assigns each operation a vector clock with one entry per client (Fidge 1988, Mattern 1989), from program order and reads-from edges. A
/// value written twice to a key is ambiguous and adds no edge.
/// </summary>
internal sealed class CausalPast
{
    /// <summary>No operation.</summary>
    public const int None = -1;

    private readonly VectorClock[] _clocks;
    private readonly int[] _sources;

    private CausalPast(VectorClock[] clocks, int[] sources) => (_clocks, _sources) = (clocks, sources);

    /// <summary>Computes the clocks.</summary>
    /// <param name="operations">The operations of a history of registers, in the order of their calls.</param>
    /// <param name="clients">The client count. A process number modulo this count identifies its client.</param>
    public static CausalPast Of(IReadOnlyList<DrawnOperation> operations, int clients)
    {
        var (clocks, sources) = (new VectorClock[operations.Count], new int[operations.Count]);
        var (writers, last) = (Writers(operations), new VectorClock[clients]);
        foreach (var (index, operation) in operations.Index().OrderBy(each => each.Item.IsWrite ? each.Item.From : each.Item.To))
        {
            var client = operation.Invocation.Process % clients;
            var source = operation.Found is { } found ? writers.GetValueOrDefault((operation.Invocation.Key, found), None) : None;
            sources[index] = source;
            var seen = source == None ? VectorClock.Empty : clocks[source];
            clocks[index] = last[client] = last[client].Merge(seen).Increment(OriginOf(client));
        }

        return new CausalPast(clocks, sources);
    }

    /// <summary>The index of the write that an operation read from, or <see cref="None"/> if there is none or it is ambiguous.</summary>
    public int SourceOf(int operation) => _sources[operation];

    /// <summary>An operation's clock, such as [c0:3 c2:1].</summary>
    public string ClockOf(int operation) => string.Create(
        CultureInfo.InvariantCulture, $"[{string.Join(' ', _clocks[operation].Entries.ToArray().Select(dot => $"c{dot.Origin.Epoch}:{dot.Counter}"))}]");

    private static Origin OriginOf(int client) => new(default, (ulong)client);

    private static Dictionary<(string? Key, string Value), int> Writers(IReadOnlyList<DrawnOperation> operations)
    {
        var writers = new Dictionary<(string? Key, string Value), int>();
        foreach (var (index, operation) in operations.Index())
        {
            if (operation.Written is { } value && operation.End != EventType.Fail && !writers.TryAdd((operation.Invocation.Key, value), index))
                writers[(operation.Invocation.Key, value)] = None;
        }

        return writers;
    }
}
