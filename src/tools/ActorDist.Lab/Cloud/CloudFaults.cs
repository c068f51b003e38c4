using ActorDist.Harness.Cloud;

namespace ActorDist.Lab.Cloud;

/// <summary>The injected faults and their hit counts. They are kept in memory, so a restart clears them.</summary>
internal sealed class CloudFaults
{
    private readonly Lock _gate = new();
    private readonly List<Entry> _entries = [];

    /// <summary>The faults and their hit counts.</summary>
    public IReadOnlyList<ActiveFault> Active
    {
        get
        {
            lock (_gate)
            {
                return [.. _entries.Select(entry => new ActiveFault(entry.Fault, entry.Left, entry.Met))];
            }
        }
    }

    /// <summary>Enables a validated fault. Returns false if too many faults are active.</summary>
    public bool Add(CloudFault fault)
    {
        lock (_gate)
        {
            if (_entries.Count(entry => entry.Left != 0) >= CloudFault.MaxFaults)
            {
                return false;
            }

            _entries.RemoveAll(entry => entry.Left == 0);
            _entries.Add(new Entry(fault));
            return true;
        }
    }

    /// <summary>Removes all faults.</summary>
    public void Clear()
    {
        lock (_gate)
        {
            _entries.Clear();
        }
    }

    /// <summary>Combines the faults that match a call's operation and group, and counts one hit for each.</summary>
    public Trouble Meet(string operation, string group)
    {
        var trouble = Trouble.None;
        lock (_gate)
        {
            foreach (var entry in _entries)
            {
                if (entry.Applies(operation, group))
                {
                    entry.Meet();
                    trouble = trouble.With(entry.Fault);
                }
            }
        }

        return trouble;
    }

    private sealed class Entry(CloudFault fault)
    {
        public CloudFault Fault => fault;

        public int? Left { get; private set; } = fault.Times;

        public long Met { get; private set; }

        public bool Applies(string operation, string group) =>
            Left is not 0
            && (string.Equals(fault.Operation, "any", StringComparison.Ordinal) || string.Equals(fault.Operation, operation, StringComparison.Ordinal))
            && (CloudFault.OperationOf(fault.Kind) is not { } only || string.Equals(operation, only, StringComparison.Ordinal))
            && (fault.Group is null || string.Equals(fault.Group, group, StringComparison.Ordinal));

        public void Meet()
        {
            Met++;
            Left--;
        }
    }
}

/// <summary>An injected fault.</summary>
/// <param name="Fault">Its definition.</param>
/// <param name="Left">The number of calls it will still affect, or null for unlimited.</param>
/// <param name="Met">The number of calls it has affected.</param>
internal sealed record ActiveFault(CloudFault Fault, int? Left, long Met);

/// <summary>The combined effect of the faults on one call.</summary>
/// <param name="Delay">The delay before the call is processed.</param>
/// <param name="Refused">The HTTP status to reject the call with, if any.</param>
/// <param name="FailBefore">Return 500 without executing the call.</param>
/// <param name="FailAfter">Execute the call, then return 500.</param>
/// <param name="LostReply">Execute the call, then drop the connection.</param>
/// <param name="Stuck">The server never leaves BUILD.</param>
/// <param name="BuildError">The server ends in ERROR.</param>
/// <param name="Quota">Overrides the group's server quota, if set.</param>
internal sealed record Trouble(
    TimeSpan Delay, int? Refused, bool FailBefore, bool FailAfter, bool LostReply, bool Stuck, bool BuildError, int? Quota)
{
    /// <summary>If set, the call gets 429 with this Retry-After delay.</summary>
    public TimeSpan? Throttled { get; init; }

    /// <summary>The delay before the call's effect appears in listings.</summary>
    public TimeSpan ListedLate { get; init; }

    /// <summary>A delete reports success but leaves the server in ERROR.</summary>
    public bool HalfDeleted { get; init; }

    /// <summary>Two servers are created.</summary>
    public bool Twice { get; init; }

    /// <summary>Caps the page size of a listing, if set.</summary>
    public int? Page { get; init; }

    /// <summary>No fault.</summary>
    public static Trouble None { get; } = new(TimeSpan.Zero, null, false, false, false, false, false, null);

    internal Trouble With(CloudFault fault) => fault.Kind switch
    {
        "slow" => this with { Delay = Delay + fault.DelayTime() },
        "refused" => this with { Refused = fault.Status ?? 403 },
        "fail-before" => this with { FailBefore = true },
        "fail-after" => this with { FailAfter = true },
        "lost-reply" => this with { LostReply = true },
        "stuck" => this with { Stuck = true },
        "build-error" => this with { BuildError = true },
        "throttled" => this with { Throttled = fault.DelayTime() },
        "listed-late" or "deleted-late" => this with { ListedLate = fault.DelayTime() },
        "half-deleted" => this with { HalfDeleted = true },
        "twice" => this with { Twice = true },
        "short-pages" => this with { Page = fault.Limit },
        _ => this with { Quota = fault.Limit },
    };
}
