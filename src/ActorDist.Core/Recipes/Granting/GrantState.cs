using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Recipes.Granting;

/// <summary>
/// The holders and waiters of a set of permits. A lock has one permit, and a semaphore has its limit. A read-write lock has one per
/// possible contender: a reader takes one and a writer takes all.
/// </summary>
internal sealed class GrantState : IRecipeState<GrantState>
{
    /// <summary>The total number of permits.</summary>
    public int Limit { get; set; }

    /// <summary>The holders, in grant order.</summary>
    public IReadOnlyList<Contender> Holders => HolderList;

    /// <summary>The waiters, in queue order.</summary>
    public IReadOnlyList<Contender> Waiters => WaiterList;

    internal List<Contender> HolderList { get; } = [];

    internal List<Contender> WaiterList { get; } = [];

    /// <inheritdoc/>
    public bool IsEmpty => Holders.Count == 0 && Waiters.Count == 0;

    /// <summary>Permits that nobody holds.</summary>
    public int Available => Limit - Holders.Sum(holder => holder.Permits);

    /// <inheritdoc/>
    public static GrantState Decode(ReadOnlyMemory<byte> content)
    {
        var reader = new SpanReader(content.Span);
        var state = new GrantState { Limit = reader.Count("limit", RecipeLimits.MaxContenders) };
        Read(ref reader, content, state.HolderList, areWaiting: false);
        Read(ref reader, content, state.WaiterList, areWaiting: true);
        reader.End("state");
        return state;
    }

    /// <inheritdoc/>
    public void Write(ref SpanWriter writer)
    {
        writer.Unsigned((ulong)Limit);
        Write(ref writer, HolderList);
        Write(ref writer, WaiterList);
    }

    private static void Read(ref SpanReader reader, ReadOnlyMemory<byte> content, List<Contender> contenders, bool areWaiting)
    {
        var count = reader.Count("contenders", RecipeLimits.MaxContenders);
        for (var i = 0; i < count; i++)
            contenders.Add(ContenderEncoding.Read(ref reader, content, areWaiting));
    }

    private static void Write(ref SpanWriter writer, List<Contender> contenders)
    {
        writer.Unsigned((ulong)contenders.Count);
        foreach (var contender in contenders)
            ContenderEncoding.Write(ref writer, contender);
    }
}
