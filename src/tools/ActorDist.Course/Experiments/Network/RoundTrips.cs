using System.Diagnostics;
using System.Globalization;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Network;

/// <summary>Client latency of gets that need all three replicas, and of large puts.</summary>
/// <param name="Phase">The phase name.</param>
/// <param name="Gets">Latencies of answered gets in ms, ascending.</param>
/// <param name="Unanswered">The number of unanswered gets.</param>
/// <param name="Put">The median latency of a large put in ms, if measured.</param>
internal sealed record RoundTrips(string Phase, IReadOnlyList<double> Gets, int Unanswered, double? Put)
{
    /// <summary>Bytes of a large value.</summary>
    public const int LargeValue = 60 * 1024;

    /// <summary>The column headers.</summary>
    public static readonly string[] Columns =
        ["phase", "gets answered by three", "median ms", "p90 ms", "longest ms", "not answered", "put of 60 KiB, median ms"];

    private const int Asked = 40;
    private const int AskedInACut = 10;
    private const int Puts = 3;
    private const string Key = "sets/round-trip";
    private static readonly string Large = new('x', LargeValue);

    /// <summary>The median get latency, or 0 if none was answered.</summary>
    public double Median => At(0.5);

    /// <summary>The formatted table cells.</summary>
    public IReadOnlyList<string> Cells =>
        [Phase, $"{Gets.Count}", .. Gets.Count > 0 ? (string[])[Text(Median), Text(At(0.9)), Text(At(1))] : ["", "", ""], $"{Unanswered}", Put is { } put ? Text(put) : ""];

    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{(Gets.Count > 0 ? $"median round trip {Text(Median)} ms" : "no round trip")}, {Unanswered} not answered{(Put is { } put ? $", put of 60 KiB {put:0} ms" : "")}");

    /// <summary>Measures through one node. During a partition it sends fewer gets, with a short timeout, and no puts.</summary>
    /// <exception cref="ClusterException">A put failed.</exception>
    public static async Task<RoundTrips> MeasureAsync(string phase, NodeClient node, bool isCut, CancellationToken cancellation)
    {
        var (gets, unanswered, puts) = (new List<double>(Asked), 0, new List<double>(Puts));
        for (var i = 0; i < (isCut ? AskedInACut : Asked); i++)
        {
            var began = Stopwatch.GetTimestamp();
            var timeout = TimeSpan.FromSeconds(isCut ? 0.5 : 5);
            var read = await node.QuorumGetAsync(Key, new() { R = 3, Sloppy = false, Timeout = timeout }, cancellation);
            if (read.IsAnswered)
                gets.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
            else
                unanswered++;
        }

        for (var i = 0; !isCut && i < Puts; i++)
        {
            var began = Stopwatch.GetTimestamp();
            var write = await node.QuorumPutAsync(
                string.Create(CultureInfo.InvariantCulture, $"sets/{phase}-{i}"), Large,
                new() { W = 3, Sloppy = false, Timeout = TimeSpan.FromSeconds(8) }, context: null, cancellation);
            if (!write.IsDone)
                throw new ClusterException($"a put of {LargeValue} bytes did not succeed: {write.Error}");
            puts.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
        }

        gets.Sort();
        puts.Sort();
        return new RoundTrips(phase, gets, unanswered, puts.Count > 0 ? puts[puts.Count / 2] : null);
    }

    private double At(double part) => Gets.Count == 0 ? 0 : Gets[(int)(part * (Gets.Count - 1))];

    private static string Text(double milliseconds) => milliseconds.ToString("0.0", CultureInfo.InvariantCulture);
}
