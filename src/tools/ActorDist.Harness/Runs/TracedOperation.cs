using ActorDist.Harness.Clients;

namespace ActorDist.Harness.Runs;

/// <summary>A pbm command that a node ran with <c>--trace</c>.</summary>
internal sealed record TracedOperation(bool Succeeded, string Reply, TracedOperation.Path Trace)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    /// <exception cref="HttpRequestException">The node did not return a trace.</exception>
    public static async Task<TracedOperation> RunAsync(Uri node, string command, CancellationToken cancellation)
    {
        var at = new Uri(node, "v1/traces");
        return (await NodeHttp.SendAsync(HttpMethod.Post, at, NodeHttp.Json(new { Command = command.Split(' ') }), Timeout, cancellation)).Read<TracedOperation>(at);
    }

    /// <summary>The rows, with a short label in place of the command line.</summary>
    public IEnumerable<SequenceRow> Rows(string request) => Trace.Rows.Select(row => row.From is SequenceRow.Client ? row with { Text = request } : row);

    /// <summary>Its messages as packets in the player's picture, for a request that arrived at <paramref name="began"/>.</summary>
    public IEnumerable<Mark> Packets(double began) => Trace.Rows.Where(row => row.SentMs >= 0 && row.ReceivedMs > row.SentMs).Select(row =>
        new Mark(began + (row.SentMs!.Value / 1000), MarkKind.Message, row.From, row.To, row.Text.Split(' ')[0], Until: began + (row.ReceivedMs / 1000)));

    public sealed record Path(IReadOnlyList<SequenceRow> Rows, IReadOnlyList<string> Gaps);
}

/// <summary>A row of a sequence diagram, as <c>sequence.js</c> reads it. Without <c>To</c> it is a local action.</summary>
internal sealed record SequenceRow(string From, string Text, double Sent, string? To = null, double? Received = null, string? Problem = null)
{
    public const string Client = "client";

    public double? SentMs { get; init; }

    public double? ReceivedMs { get; init; }

    public bool StartsWith(string words) => Text.StartsWith(words, StringComparison.Ordinal);

    public bool IsWithin(params string[] lanes) => lanes.Contains(From, StringComparer.Ordinal) && lanes.Contains(To ?? From, StringComparer.Ordinal);
}
