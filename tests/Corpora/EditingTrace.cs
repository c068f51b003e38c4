using System.IO.Compression;
using System.Text.Json;

namespace ActorDist.Corpora;

/// <summary>
/// A recorded editing session and its final text, from josephg/editing-traces or the conformance cases of the eg-walker paper.
/// </summary>
/// <param name="Start">The initial text.</param>
/// <param name="End">The final text.</param>
/// <param name="Transactions">The edits, each listed after its parents.</param>
/// <param name="IsConcurrent">Whether several agents edit their own copies.</param>
public sealed record EditingTrace(string Start, string End, TraceTransaction[] Transactions, bool IsConcurrent)
{
    /// <summary>Reads a trace of josephg/editing-traces. A sequential trace has a single agent.</summary>
    public static EditingTrace Read(string path)
    {
        using var json = Open(path);
        var root = json.RootElement;
        var isConcurrent = root.TryGetProperty("kind", out var kind) && kind.ValueEquals("concurrent");
        var transactions = root.GetProperty("txns").EnumerateArray().Select((transaction, i) => new TraceTransaction(
            isConcurrent ? transaction.GetProperty("agent").GetInt32() : 0,
            isConcurrent ? Numbers(transaction.GetProperty("parents")) : i == 0 ? [] : [i - 1],
            Patches(transaction.GetProperty("patches")))).ToArray();
        var start = root.TryGetProperty("startContent", out var content) ? content.GetString()! : "";
        return new EditingTrace(start, root.GetProperty("endContent").GetString()!, transactions, isConcurrent);
    }

    /// <summary>
    /// Reads the conformance cases of the eg-walker paper. Their agents can be concurrent with themselves, which a replica cannot, so
    /// each sequential chain of an agent's transactions becomes its own agent here. The paper breaks ties by agent and sequence number.
    /// A chain's numbers are consecutive, so ordering the chains by agent and first number breaks ties in the same way.
    /// </summary>
    public static IEnumerable<EditingTrace> ReadConformance(string path)
    {
        using var json = Open(path);
        foreach (var history in json.RootElement.EnumerateArray())
            yield return Conformance(history);
    }

    private static EditingTrace Conformance(JsonElement history)
    {
        List<(string Agent, int First, int Last)> lines = [];
        List<(int Line, int[] Parents, TextPatch[] Patches, HashSet<int> Seen, int End)> transactions = [];
        foreach (var transaction in history.GetProperty("txns").EnumerateArray())
        {
            // A parent is an operation number. The earlier operations of its transaction are ancestors too.
            HashSet<int> seen = [];
            List<int> parents = [];
            foreach (var operation in Numbers(transaction.GetProperty("parents")))
            {
                var parent = transactions.FindIndex(earlier => operation < earlier.End);
                if (operation != transactions[parent].End - 1)
                    throw new InvalidDataException("a transaction builds on a part of another");
                parents.Add(parent);
                seen.UnionWith(transactions[parent].Seen);
            }

            var agent = transaction.GetProperty("agent").GetString()!;
            var line = lines.FindLastIndex(known => string.Equals(known.Agent, agent, StringComparison.Ordinal));
            if (line < 0 || !seen.Contains(lines[line].Last))
            {
                line = lines.Count;
                lines.Add((agent, transaction.GetProperty("seqStart").GetInt32(), 0));
            }

            lines[line] = lines[line] with { Last = transactions.Count };
            seen.Add(transactions.Count);
            transactions.Add((line, [.. parents], Patches(transaction.GetProperty("ops")), seen, transaction.GetProperty("span")[1].GetInt32()));
        }

        var ranks = lines.OrderBy(line => line.Agent, StringComparer.Ordinal).ThenBy(line => line.First).ToList();
        return new EditingTrace(
            "",
            history.GetProperty("endContent").GetString()!,
            [.. transactions.Select(transaction => new TraceTransaction(ranks.IndexOf(lines[transaction.Line]), transaction.Parents, transaction.Patches))],
            IsConcurrent: true);
    }

    private static JsonDocument Open(string path)
    {
        using var file = new GZipStream(File.OpenRead(path), CompressionMode.Decompress);
        return JsonDocument.Parse(file);
    }

    private static int[] Numbers(JsonElement array) => [.. array.EnumerateArray().Select(number => number.GetInt32())];

    private static TextPatch[] Patches(JsonElement array) =>
        [.. array.EnumerateArray().Select(patch => new TextPatch(patch[0].GetInt32(), patch[1].GetInt32(), patch[2].GetString()!))];
}

/// <summary>Deletes a number of characters at a position, and inserts a text there.</summary>
public readonly record struct TextPatch(int Position, int Deleted, string Inserted);

/// <summary>Consecutive patches by one agent, made after it had seen the parent transactions and their ancestors.</summary>
/// <param name="Agent">The agent's number, from 0.</param>
/// <param name="Parents">The indexes of the latest transactions that the agent had seen.</param>
/// <param name="Patches">The edits.</param>
public sealed record TraceTransaction(int Agent, int[] Parents, TextPatch[] Patches);
