using System.Diagnostics;
using ActorDist.Verification.Histories;
using HdrHistogram;

namespace ActorDist.Bench.Registers.Loads;

/// <summary>One client's counts and latencies. Meters of several clients can be added.</summary>
/// <param name="from">The window's start, as a <see cref="Stopwatch"/> timestamp.</param>
/// <param name="to">End of the window.</param>
internal sealed class LoadMeter(long from, long to)
{
    private const int SignificantDigits = 3;
    private static readonly long MostMicroseconds = (long)TimeSpan.FromMinutes(10).TotalMicroseconds;

    private readonly LongHistogram _latency = new(MostMicroseconds, SignificantDigits);

    /// <summary>Successful operations that ended within the window.</summary>
    public long InWindow { get; private set; }

    /// <summary>All successful operations, including those outside the window.</summary>
    public long Done { get; private set; }

    /// <summary>Operations that definitely failed.</summary>
    public long Failed { get; private set; }

    /// <summary>Operations with an unknown outcome.</summary>
    public long Unknown { get; private set; }

    /// <summary>The first error, if any.</summary>
    public string? FirstError { get; private set; }

    /// <summary>The total CPU time of all members in the window.</summary>
    public TimeSpan ServerCpu => MemberCpu.Aggregate(TimeSpan.Zero, (sum, each) => sum + each);

    /// <summary>Each member's CPU time in the window.</summary>
    public IReadOnlyList<TimeSpan> MemberCpu { get; init; } = [];

    /// <summary>The CPU time of this process, which shares the machine with the members.</summary>
    public TimeSpan DriverCpu { get; set; }

    /// <summary>Counts an operation. Its latency is recorded if it began in the window, even if it ended later.</summary>
    public void Record(long began, long ended, in EndpointReply reply)
    {
        switch (reply.Outcome)
        {
            case OperationOutcome.Ok:
                Done++;
                if (ended >= from && ended < to)
                    InWindow++;
                if (began >= from && began < to)
                    _latency.RecordValue(Math.Min(MostMicroseconds, (long)Stopwatch.GetElapsedTime(began, ended).TotalMicroseconds));
                return;
            case OperationOutcome.Failed:
                Failed++;
                break;
            default:
                Unknown++;
                break;
        }

        FirstError ??= reply.Error;
    }

    /// <summary>Merges another meter of the same window.</summary>
    public void Add(LoadMeter other)
    {
        _latency.Add(other._latency);
        InWindow += other.InWindow;
        Done += other.Done;
        Failed += other.Failed;
        Unknown += other.Unknown;
        FirstError ??= other.FirstError;
    }

    /// <summary>A latency percentile in milliseconds, or 0 without samples.</summary>
    /// <param name="percent">0 to 100.</param>
    public double LatencyMilliseconds(double percent) =>
        _latency.TotalCount == 0 ? 0 : _latency.GetValueAtPercentile(percent) / 1000.0;
}
