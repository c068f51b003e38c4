using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Groups;

/// <summary>The command that applies several scaling requests to a group. It is safe to repeat, reorder and delay.</summary>
/// <param name="Requests">Decided one after another.</param>
/// <param name="Closed">Tokens of requests whose outcomes are recorded.</param>
/// <param name="Cancelled">Tokens of reservations to remove.</param>
internal sealed record ScaleBatch(ScaleBatch.Request[] Requests, ulong[] Closed, ulong[] Cancelled)
{
    /// <summary>Keeps the reply below <see cref="RegisterState.MaxReplyBytes"/>.</summary>
    public const int MaxRequests = 32;

    /// <summary>One above the format of <see cref="GroupCommandEncoding"/>, which tells the two kinds of command apart.</summary>
    private const byte Format = 2;

    public static bool Is(ReadOnlySpan<byte> body) => body is [Format, ..];

    public static ScaleBatch Decode(ReadOnlySpan<byte> body)
    {
        var reader = new SpanReader(body);
        reader.Byte("command format");
        var requests = new Request[reader.Count("requests", MaxRequests)];
        for (var i = 0; i < requests.Length; i++)
            requests[i] = ReadRequest(ref reader, body);

        var batch = new ScaleBatch(requests, ReadTokens(ref reader, body.Length), ReadTokens(ref reader, body.Length));
        for (var i = 0; i < requests.Length && reader.Position < body.Length; i++)
        {
            if (reader.Flag("has name"))
                requests[i] = requests[i] with { Command = requests[i].Command with { ExpectedName = reader.Text(body, "group name") } };
        }

        reader.End("command");
        return batch;
    }

    public byte[] Encode() => GroupWire.Encode(this, static (ScaleBatch batch, ref SpanWriter writer) =>
    {
        writer.Byte(Format);
        writer.Unsigned((ulong)batch.Requests.Length);
        foreach (var request in batch.Requests)
        {
            writer.Text(request.Id);
            writer.Fixed64(request.Token);
            writer.Unsigned((ulong)request.Sequence);
            writer.Unsigned((ulong)request.Confirms);
            writer.Stamp(request.Command.Stamp);
            writer.Signed(request.Command.Change);
        }

        WriteTokens(ref writer, batch.Closed);
        WriteTokens(ref writer, batch.Cancelled);

        // The names are an optional tail.
        if (Array.TrueForAll(batch.Requests, request => request.Command.ExpectedName is null))
            return;
        foreach (var request in batch.Requests)
        {
            writer.Flag(request.Command.ExpectedName is not null);
            if (request.Command.ExpectedName is { } name)
                writer.Text(name);
        }
    });

    public Transition Apply(in Snapshot current)
    {
        if (!current.Exists)
            return AnswerAll(ScaleStatus.Gone);
        var group = GroupStateEncoding.Decode(current.Content);
        var ledger = group.Ledger;
        Array.ForEach(Closed, ledger.Close);
        Array.ForEach(Cancelled, ledger.Cancel);
        var results = new ScaleResult[Requests.Length];
        for (var i = 0; i < results.Length; i++)
            results[i] = ledger.Decide(Requests[i], current.Version + 1, ref group);
        if (Requests is [var first, ..])
            group = group.WithoutExpired(first.Command.Stamp.NowMs);
        var content = GroupStateEncoding.Encode(group.With(ledger));
        return content.Length <= RegisterState.MaxContentBytes
            ? Transition.Changed(content, EncodeReply(ledger.Newest, results))
            : AnswerAll(ScaleStatus.Full);
    }

    /// <returns><see cref="RequestLedger.Newest"/>, and a result for each request.</returns>
    public (long Newest, ScaleResult[] Results) DecodeReply(ReadOnlySpan<byte> reply)
    {
        var reader = new SpanReader(reply);
        var newest = reader.NonNegative("sequence");
        var results = new ScaleResult[Requests.Length];
        for (var i = 0; i < results.Length; i++)
            results[i] = ScaleResult.Read(ref reader);
        return (newest, results);
    }

    private Transition AnswerAll(ScaleStatus status) =>
        Transition.Unchanged(EncodeReply(0, [.. Requests.Select(_ => new ScaleResult(status))]));

    private static byte[] EncodeReply(
        long newest, ScaleResult[] results) => GroupWire.Encode(results, (ScaleResult[] all, ref SpanWriter writer) =>
    {
        writer.Unsigned((ulong)newest);
        foreach (var result in all)
            result.Write(ref writer);
    });

    private static Request ReadRequest(ref SpanReader reader, ReadOnlySpan<byte> body)
    {
        var id = reader.Text(body, "request ID");
        var token = reader.Fixed64("token");
        var sequence = reader.NonNegative("sequence");
        var confirms = reader.NonNegative("reservation");
        var command = new GroupCommand.Scale(reader.Stamp(body), (int)reader.Signed("change")) { Sequence = sequence };
        return new Request(id, token, sequence, confirms, command);
    }

    private static ulong[] ReadTokens(ref SpanReader reader, int limit)
    {
        var tokens = new ulong[reader.Count("tokens", limit)];
        for (var i = 0; i < tokens.Length; i++)
            tokens[i] = reader.Fixed64("token");
        return tokens;
    }

    private static void WriteTokens(ref SpanWriter writer, ulong[] tokens)
    {
        writer.Unsigned((ulong)tokens.Length);
        foreach (var token in tokens)
            writer.Fixed64(token);
    }

    /// <summary>Every copy of a request carries the token and sequence of its claim. <c>Confirms</c> is a reservation, or 0.</summary>
    public sealed record Request(string Id, ulong Token, long Sequence, long Confirms, GroupCommand.Scale Command);
}
