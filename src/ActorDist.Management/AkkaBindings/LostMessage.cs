using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Akka.Actor;
using Akka.Event;
using Akka.Remote.Transport;

namespace ActorDist.Management.AkkaBindings;

/// <summary>A message that Akka.Remote dropped although the peer was reachable. Akka reports that only in its log.</summary>
/// <param name="Kind">Why it was dropped.</param>
/// <param name="Peer">The host of the other node, with its port if that is known.</param>
internal sealed partial record LostMessage(LossKind Kind, string Peer)
{
    public const string EndpointsPath = "/system/endpointManager/";

    private const int MaxTypeLength = 200;
    private const int RegexTimeoutMs = 10_000;

    /// <summary>The first bytes of an HTTP or TLS request to Akka's port read as the length of a larger frame.</summary>
    private const long MaxPlausibleSize = 16 * 1024 * 1024;

    /// <summary>The type, or the serializer's manifest for it. Null if the receiver cannot know it.</summary>
    public string? Type { get; private init; }

    public string? SerializerId { get; private init; }

    /// <summary>In bytes, with Akka's envelope.</summary>
    public long? Size { get; private init; }

    public long? Limit { get; private init; }

    /// <summary>Only its type, because a serializer quotes the contents of the message in its exceptions.</summary>
    public string? Exception { get; private init; }

    /// <summary>Null if the event is about something else. Call it on the thread that logs the event.</summary>
    /// <param name="logged">An event with a cause.</param>
    /// <param name="actor">The path of the actor that logged it, if any.</param>
    public static LostMessage? Of(LogEvent logged, string? actor)
    {
        var message = logged.Message as LogMessage;
        if (message is not null && Starts(message.Format, "Error caught channel"))
            return OfFrame(logged.Cause, message.Parameters().ElementAtOrDefault(1));
        if (actor is null || !Starts(actor, EndpointsPath))
            return null;
        var peer = PeerOf(actor);
        if (Oversized().Match(logged.Cause.Message) is { Success: true } match)
            return OfSize(match.Groups["type"].Success ? LossKind.TooLargeToSend : LossKind.TooLargeToRead, peer, match);
        if (message is null)
            return null;
        object[] arguments = [.. message.Parameters()];
        if (Starts(message.Format, "Serialization failed") && arguments is [var type, ..])
            return new LostMessage(LossKind.NotSerialized, peer) { Type = Cut($"{type}"), Exception = NameOf(logged.Cause) };
        var isUnreadable = Starts(message.Format, "Deserialization failed") && arguments.Length >= 2;
        return isUnreadable ? OfUnreadable(peer, arguments, logged.Cause) : null;
    }

    private static LostMessage? OfFrame(Exception cause, object? remote)
    {
        if (LongFrame().Match(cause.Message) is not { Success: true } match || remote is not IPEndPoint { Address: var host })
            return null;
        var lost = OfSize(LossKind.TooLargeToRead, $"{(host.IsIPv4MappedToIPv6 ? host.MapToIPv4() : host)}", match);
        return lost.Size <= MaxPlausibleSize ? lost : null;
    }

    private static LostMessage OfSize(LossKind kind, string peer, Match match) => new(kind, peer)
    {
        Type = Cut(match.Groups["type"].Value),
        Size = long.Parse(match.Groups["size"].Value, CultureInfo.InvariantCulture),
        Limit = long.Parse(match.Groups["limit"].Value, CultureInfo.InvariantCulture),
    };

    private static LostMessage OfUnreadable(string peer, object[] arguments, Exception cause)
    {
        var missing = MissingSerializer().Match(cause.GetBaseException().Message);
        var reader = (ActorCell.GetCurrentSelfOrNoSender() as ActorRefWithCell)?.Underlying as ActorCell;
        var size = (reader?.CurrentMessage as InboundPayload)?.Payload.Length;

        // The log names the serializer of the outermost envelope, and the exception names the missing one.
        if (missing.Success)
        {
            var type = Cut(missing.Groups["type"].Value);
            return new LostMessage(LossKind.NoSerializer, peer) { Type = type, SerializerId = missing.Groups["id"].Value, Size = size };
        }

        // The default serializer has no manifest, and writes the type into its JSON.
        return new LostMessage(LossKind.NotDeserialized, peer)
        {
            Type = Cut(JsonType().Match(cause.Message).Groups["type"].Value) ?? Cut($"{arguments[1]}"),
            SerializerId = $"{arguments[0]}",
            Size = size,
            Exception = NameOf(cause),
        };
    }

    /// <summary>An endpoint has a name such as <c>reliableEndpointWriter-akka.tcp%3A%2F%2Fshop%40host%3A4053-1</c>.</summary>
    public static string PeerOf(string actor)
    {
        var name = Uri.UnescapeDataString(actor[EndpointsPath.Length..].Split('/')[0]);
        var address = name[(name.IndexOf('@', StringComparison.Ordinal) + 1)..];
        return address.LastIndexOf('-') is > 0 and var end ? address[..end] : address;
    }

    private static string NameOf(Exception cause) => cause.GetBaseException().GetType().Name;

    private static string? Cut(string type) => type.Length == 0 ? null : type[..Math.Min(type.Length, MaxTypeLength)];

    private static bool Starts(string text, string start) => text.StartsWith(start, StringComparison.Ordinal);

    [GeneratedRegex(
        @"^Discarding oversized .*max allowed size (?<limit>\d+) bytes, actual size (of encoded (?<type>.+) was )?(?<size>\d+) bytes",
        RegexOptions.ExplicitCapture,
        RegexTimeoutMs)]
    private static partial Regex Oversized();

    [GeneratedRegex(@"^Adjusted frame length exceeds (?<limit>\d+): (?<size>\d+)", RegexOptions.ExplicitCapture, RegexTimeoutMs)]
    private static partial Regex LongFrame();

    [GeneratedRegex(
        @"^Cannot find serializer with id \[(?<id>-?\d+)\]( \(\w+ \[(?<type>.*?)\]\))?", RegexOptions.ExplicitCapture, RegexTimeoutMs)]
    private static partial Regex MissingSerializer();

    [GeneratedRegex("^Error resolving type specified in JSON '(?<type>[^']+)'", RegexOptions.ExplicitCapture, RegexTimeoutMs)]
    private static partial Regex JsonType();
}

internal enum LossKind
{
    TooLargeToSend,

    /// <summary>The sender has a higher limit.</summary>
    TooLargeToRead,

    NotSerialized,

    NoSerializer,

    NotDeserialized,
}
