using System.Globalization;

namespace ActorDist.Client;

/// <summary>Overrides a bucket's settings for <see cref="QuorumStore.With"/>. A property that is null keeps the bucket's value.</summary>
public sealed record QuorumSettings
{
    /// <summary>The copies of a key. Use the same number in every request for that key.</summary>
    public int? N { get; init; }

    /// <summary>The replies that a get requires.</summary>
    public ReplicaCount? R { get; init; }

    /// <summary>The replicas that must sync a write to disk.</summary>
    public ReplicaCount? W { get; init; }

    /// <summary>How many of a get's replies must come from primaries.</summary>
    public ReplicaCount? PR { get; init; }

    /// <summary>How many of a write's replicas must be primaries.</summary>
    public ReplicaCount? PW { get; init; }

    /// <summary>Whether other replicas stand in for unreachable primaries.</summary>
    public bool? Sloppy { get; init; }

    /// <summary>Whether a replica without the key counts towards <see cref="R"/>.</summary>
    public bool? NotFoundOk { get; init; }

    /// <summary>Whether a get reports an absent key as soon as a majority lacks it.</summary>
    public bool? BasicQuorum { get; init; }

    /// <summary>Whether a get waits for read repair, so that a later get cannot miss its result.</summary>
    public bool? BlockingRepair { get; init; }

    /// <summary>How long the node waits for the replicas, at most a minute. Keep it below <see cref="ClientOptions.Timeout"/>.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>A node rejects a parameter that does not apply to the operation.</summary>
    internal string ReadQuery => Query(
        ("r", R?.ToString()), ("pr", PR?.ToString()), ("notfound-ok", Switch(NotFoundOk)), ("basic-quorum", Switch(BasicQuorum)),
        ("blocking-repair", Switch(BlockingRepair)));

    internal string WriteQuery => Query(("w", W?.ToString()), ("pw", PW?.ToString()));

    private static string? Switch(bool? isOn) => isOn switch
    {
        null => null,
        true => "on",
        false => "off",
    };

    private string Query(params (string Name, string? Value)[] own)
    {
        var timeout = Timeout is { } wait ? FormattableString.Invariant($"{Math.Ceiling(wait.TotalMilliseconds)}ms") : null;
        var copies = N?.ToString(CultureInfo.InvariantCulture);
        (string Name, string? Value)[] all = [("n", copies), .. own, ("sloppy", Switch(Sloppy)), ("timeout", timeout)];
        var given = all.Where(each => each.Value is not null).Select(each => $"{each.Name}={each.Value}").ToList();
        return given.Count == 0 ? "" : $"?{string.Join('&', given)}";
    }
}
