using ActorDist.Management.AkkaBindings;

namespace ActorDist.Management.Problems;

/// <summary>Turns messages that could not be sent or read into problems. It has no clock, is bounded, and is thread-safe.</summary>
internal sealed class LostMessageLog
{
    private const int Capacity = 100;

    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(30);

    /// <summary>Extensions register their serializers when they start, which an application may do only once its node is Up.</summary>
    private static readonly TimeSpan StartUpTime = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, Losses> _losses = new(StringComparer.Ordinal);

    public void Add(LostMessage message, DateTimeOffset now)
    {
        var key = $"{message.Kind} {message.Peer} {message.SerializerId} {message.Type}";
        lock (_lock)
        {
            if (_losses.TryGetValue(key, out var earlier))
                _losses[key] = new Losses(message, earlier.First, now, earlier.Count + 1);
            else if (_losses.Count < Capacity)
                _losses[key] = new Losses(message, now, now, Count: 1);
        }
    }

    /// <param name="now">The current time.</param>
    /// <param name="upSince">When the node became Up, or null if it has not.</param>
    public List<Problem> Problems(DateTimeOffset now, DateTimeOffset? upSince)
    {
        lock (_lock)
        {
            foreach (var (key, losses) in _losses)
            {
                if (now - losses.Last > Quiet)
                    _losses.Remove(key);
            }

            return [.. _losses.Where(each => Counts(each.Value)).Select(each => ProblemOf(each.Value) with { Subject = each.Key })];
        }

        bool Counts(Losses losses) => losses.Message.Kind is not LossKind.NoSerializer || losses.Last > upSince + StartUpTime;
    }

    private static Problem ProblemOf(Losses losses)
    {
        var message = losses.Message;
        var isOutbound = message.Kind is LossKind.TooLargeToSend or LossKind.NotSerialized;
        var type = message.Type is null ? "unknown type" : $"type {message.Type}";
        var failure = isOutbound ? $"cannot be sent to {message.Peer}" : $"from {message.Peer} cannot be read";
        string?[] sentences =
        [
            $"A message of {type} {failure}.",
            message.SerializerId is null ? null : $"Serializer: {message.SerializerId}.",
            message.Size is null ? null : $"Size: {message.Size} bytes.",
            message.Limit is null ? null : $"Limit: {message.Limit} bytes.",
            $"Lost so far: {losses.Count}.",
        ];
        var text = string.Join(' ', sentences.OfType<string>());
        return new Problem(ProblemChecks.LostMessages, Actor: "", losses.First, text, RemedyOf(message.Kind))
        {
            Exception = message.Exception,
        };
    }

    private static string RemedyOf(LossKind kind) => kind switch
    {
        LossKind.TooLargeToSend => "Split the message, or raise akka.remote.dot-netty.tcp.maximum-frame-size on all nodes.",
        LossKind.TooLargeToRead => "Give all nodes the same akka.remote.dot-netty.tcp.maximum-frame-size, or split the message.",
        LossKind.NotSerialized => "Check the serializer that is bound to this type. The node's log has the stack trace.",
        LossKind.NoSerializer => "Register the serializer on this node too, or start the Akka extension that it belongs to.",
        _ => "Check that both nodes have compatible versions of the type and of its serializer. The node's log has the stack trace.",
    };

    private sealed record Losses(LostMessage Message, DateTimeOffset First, DateTimeOffset Last, long Count);
}
