using static ActorDist.Core.Lifecycle.LifecycleOutput;

namespace ActorDist.Core.Lifecycle;

/// <summary>
/// The part of <see cref="NodeLifecycle"/> that finds peers in the seed list or by discovery, and joins them if the disk is empty. Unlike
/// Akka it backs off, so it finds a starting seed quickly and does not flood the log during an outage.
/// </summary>
internal sealed class SeedSearch(LifecycleOptions options, List<LifecycleOutput> outputs, long startedAt)
{
    public const long LongestPause = 5_000;

    private readonly Dictionary<NodeAddress, string> _errors = [];
    private long _pause = options.SeedRetry ?? 500;
    private NodeAddress[] _found = [];
    private long _foundSince;
    private string? _finding;
    private bool _isJoining;

    public IReadOnlyList<NodeAddress> Seeds { get; private set; } = [.. options.Seeds.Except([options.Address])];

    /// <summary>Null if no step is planned.</summary>
    public long? DueAt { get; private set; } = options.Discovery is null ? startedAt + options.SeedRetry : startedAt;

    public void Step(NodeView view)
    {
        DueAt = null;
        if (view.Status is not AkkaStatus.Removed)
            return;

        if (options.Discovery is not null)
        {
            outputs.Add(new Discover());
            return;
        }

        outputs.Add(new Join(options.Seeds));
        BackOff(view);
    }

    public void Found(LifecycleInput.Discovered listing, NodeView view)
    {
        if (view.Status is not AkkaStatus.Removed)
            return;

        NodeAddress[] found = [.. listing.Nodes.Distinct().OrderBy(node => node.Text, StringComparer.Ordinal)];
        if (!found.SequenceEqual(_found))
            _foundSince = view.Now;
        _found = found;
        Seeds = [.. found.Except([options.Address])];
        if (options.HasData)
            Conclude($"{Seeds.Count} other nodes were discovered", through: [], view);
        else if (WhyNotBootstrap(listing.Silent, view) is { } reason)
            Conclude(reason, Seeds, view);
        else
            Conclude("no other node is in a cluster", found, view);
    }

    /// <summary>Ends a round of discovery. If an attempt with this node as its first seed went on, Akka would form a cluster.</summary>
    public void Conclude(string finding, IReadOnlyList<NodeAddress> through, NodeView view)
    {
        if (through.Count > 0)
            outputs.Add(new Join(through));
        else if (_isJoining)
            outputs.Add(new AbandonJoin());
        _isJoining = through.Count > 0;
        _finding = finding;
        BackOff(view);
    }

    public void NoteError(NodeAddress peer, string error)
    {
        if (Seeds.Contains(peer))
            _errors[peer] = $" ({error})";
    }

    /// <summary>The sentences to append to the reason of a node that is in no cluster. Each seed has its latest error.</summary>
    public string Describe()
    {
        var seeds = string.Join(", ", Seeds.Select(seed => $"{seed}{_errors.GetValueOrDefault(seed)}"));
        var contacts = Seeds.Count == 0 ? "" : $" Contacting {seeds}.";
        if (_finding is not null)
            return $" Looking for the cluster at {options.Discovery!.Value.Source}: {_finding}.{contacts}";
        if (Seeds.Count == 0 || options.HasData)
            return contacts;
        return $"{contacts} Only the first seed can start a new cluster. If it is gone for good, remove it from the seeds of every node.";
    }

    /// <summary>Only the lowest address may bootstrap. It waits for a stable list, because nodes see updates at different times.</summary>
    private string? WhyNotBootstrap(int silent, NodeView view)
    {
        var (_, enough, settled) = options.Discovery!.Value;
        if (!_found.Contains(options.Address))
            return "this node is not among the discovered nodes";
        if (silent > 0)
            return $"{silent} of {_found.Length + silent} discovered nodes do not answer, and may already be in a cluster";
        if (_found.Length < enough)
            return $"{_found.Length} of {enough} nodes are present";
        if (_found[0] != options.Address)
            return $"{_found[0].Text} bootstraps the cluster";
        return view.Now - _foundSince < settled ? "the set of discovered nodes has just changed" : null;
    }

    private void BackOff(NodeView view)
    {
        _pause = Math.Min(2 * _pause, LongestPause);
        DueAt = view.Now + _pause;
    }
}
