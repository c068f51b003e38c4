using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Types;

namespace ActorDist.Node.Tests.Http;

/// <summary>A fake counter on a node that lags behind the others until it reads from a majority.</summary>
public sealed class LaggingCrdts : ICrdts
{
    private ImmutableList<Channel<long>> _watches = [];

    /// <summary>The node's local value.</summary>
    public long Here { get; set; }

    /// <summary>The value of a majority read, or null if no majority answers.</summary>
    public long? Majority { get; set; }

    /// <summary>Delivers a new value to the node and its watchers.</summary>
    public void Hear(long value)
    {
        Here = value;
        foreach (var watch in _watches)
            watch.Writer.TryWrite(value);
    }

    public Task<CrdtName> FindAsync(string name, string? type, CancellationToken cancellation) => Task.FromResult(new CrdtName(CrdtTypes.Named(type!), name));

    public Task<CrdtView> GetAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation)
    {
        if (level != CrdtLevel.Local)
            Here = Majority ?? throw new CrdtUnansweredException("nobody answered");
        return Task.FromResult(new CrdtView(name, Here, []));
    }

    public async IAsyncEnumerable<CrdtView> WatchAsync(CrdtName name, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var changes = Channel.CreateUnbounded<long>();
        changes.Writer.TryWrite(Here);
        ImmutableInterlocked.Update(ref _watches, watches => watches.Add(changes));
        await foreach (var value in changes.Reader.ReadAllAsync(cancellation))
            yield return new CrdtView(name, value, ["n2"]);
    }

    public Task<IReadOnlyList<CrdtName>> ListAsync(CancellationToken cancellation) => throw Unused();

    public Task<CrdtOutcome> CreateAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation) => throw Unused();

    public Task<CrdtOutcome> ChangeAsync(CrdtName name, CrdtChange change, CrdtLevel level, CancellationToken cancellation) => throw Unused();

    public Task<JsonArray> GetRawAsync(CrdtName name, CancellationToken cancellation) => throw Unused();

    public Task<CrdtOutcome> DeleteAsync(CrdtName name, CrdtLevel level, CancellationToken cancellation) => throw Unused();

    private static NotSupportedException Unused() => new("It is only watched.");
}
