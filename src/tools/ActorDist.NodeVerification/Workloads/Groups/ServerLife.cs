using System.Globalization;
using ActorDist.Harness.Cloud;

namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>A server's events in the cloud's ledger. The time of an event that has not happened is infinite.</summary>
internal sealed record ServerLife(string Id, double Created)
{
    private const double Never = double.PositiveInfinity;

    public double Attached { get; init; } = Never;

    public double Draining { get; init; } = Never;

    public double Detached { get; init; } = Never;

    public double Deleted { get; init; } = Never;

    public double Disowned { get; init; } = Never;

    public int? Port { get; init; }

    /// <summary>When a cloud fault duplicated it, hid it, or kept a call from removing it.</summary>
    public IReadOnlyList<double> Faults { get; init; } = [];

    public double Gone => Math.Min(Deleted, Disowned);

    /// <summary>When it stopped serving the group.</summary>
    public double Left => Math.Min(Math.Min(Draining, Detached), Gone);

    /// <summary>Reads one group's ledger. <paramref name="origin"/> is the zero of the run's clock.</summary>
    public static List<ServerLife> Of(IEnumerable<LedgerEntry> ledger, DateTimeOffset origin) =>
    [
        .. ledger.Where(entry => entry.Action is not ("fenced" or "refused")).GroupBy(entry => entry.Server, StringComparer.Ordinal)
            .Select(entries => entries.Reverse().Aggregate(
                new ServerLife(entries.Key, Never), (life, entry) => life.With(entry, (entry.At - origin).TotalSeconds))),
    ];

    public bool Is(string id) => Id.Equals(id, StringComparison.Ordinal);

    public bool ServesThroughout(double from, double to) => Attached < from - GroupModel.Rounding && Left > to + GroupModel.Rounding;

    public bool MayServe(double from, double to) =>
        double.IsFinite(Attached) && Attached <= to + GroupModel.Rounding && Left >= from - GroupModel.Rounding;

    private ServerLife With(LedgerEntry entry, double at) => entry.Action switch
    {
        "created" => this with { Created = at },
        "attached" => this with { Attached = at, Port = int.Parse(entry.Detail.Split(':')[^1], CultureInfo.InvariantCulture) },
        "draining" => this with { Draining = at },
        "detached" => this with { Detached = at },
        "deleted" => this with { Deleted = at },
        "disowned" => this with { Disowned = at },
        "faulted" when LedgerTally.ExplainsSurplus(entry) => this with { Faults = [.. Faults, at] },
        _ => this,
    };
}
