using System.Collections.Concurrent;
using System.Text;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Tracing;

/// <summary>
/// The unsampled part of a node's event log: every message about a few keys, while a trace is open. Callers check <see cref="IsOn"/> first,
/// so an untraced operation pays only for reading one field. Thread-safe.
/// </summary>
/// <param name="tick">Advances the event log's Lamport clock.</param>
/// <param name="time">The wall clock.</param>
internal sealed class TraceRecorder(Func<ulong> tick, TimeProvider time)
{
    public const int MaxTraces = 8, MaxSteps = 400;
    public const string Client = "client", Fsync = "fsync";

    private const int MaxText = 160, MaxValue = 24;
    private readonly Lock _gate = new();
    private volatile OpenTrace[] _open = [];

    public bool IsOn => _open.Length > 0;

    /// <summary>Functions that summarize a key and its content, by kind of key.</summary>
    public ConcurrentDictionary<string, Func<string, object, string>> Describers { get; } = new(StringComparer.Ordinal);

    public Func<ReplicaId, string> NameOfDisk { get; set; } = static disk => disk.ToString();

    /// <summary>The names of the current replica set.</summary>
    public Func<IEnumerable<string>> Replicas { get; set; } = static () => [];

    /// <summary>The start of a value, without a character that the limit would split.</summary>
    public static string Quote(ReadOnlySpan<byte> value) =>
        value.Length > MaxValue ? $"\"{Encoding.UTF8.GetString(value[..MaxValue]).TrimEnd('\uFFFD')}…\"" : $"\"{Encoding.UTF8.GetString(value)}\"";

    /// <summary>A subject <c>*PREFIX</c> covers all keys with that prefix. No key starts with an asterisk.</summary>
    public static bool Covers(IReadOnlyList<string> subjects, string subject) => subjects.Any(each =>
        each.StartsWith('*')
            ? subject.AsSpan().StartsWith(each.AsSpan(1), StringComparison.Ordinal)
            : string.Equals(each, subject, StringComparison.Ordinal));

    /// <summary>Returns false if too many traces are open.</summary>
    public bool Open(string id, IReadOnlyList<string> subjects)
    {
        lock (_gate)
        {
            if (_open.Length >= MaxTraces)
                return false;
            _open = [.. _open, new OpenTrace(id, subjects, [], new HashSet<string>(StringComparer.Ordinal))];
            return true;
        }
    }

    /// <summary>Returns null if the trace is not open.</summary>
    public TraceStep[]? Read(string id)
    {
        lock (_gate)
            return Find(id)?.Steps.ToArray();
    }

    public void Close(string id)
    {
        lock (_gate)
            _open = [.. _open.Where(trace => !string.Equals(trace.Id, id, StringComparison.Ordinal))];
    }

    public bool Follows(string subject) => _open.Any(trace => Covers(trace.Subjects, subject));

    public void Sent(string to, TracedMessage? message) => Add(StepKind.Send, message, to, senderLamport: 0);

    public void Received(string from, TracedMessage? message, ulong senderLamport = 0) => Add(StepKind.Receive, message, from, senderLamport);

    public void Note(string subject, string text) => Add(StepKind.Note, new TracedMessage(subject, "", text), "", senderLamport: 0);

    /// <summary>Records the client's request or its reply, in one trace only and even if that is full.</summary>
    public void AddClientStep(string id, StepKind kind, string text)
    {
        lock (_gate)
            Find(id)?.Steps.Add(NewStep(kind, new TracedMessage("", "", text), Client, senderLamport: 0));
    }

    private OpenTrace? Find(string id) => Array.Find(_open, trace => string.Equals(trace.Id, id, StringComparison.Ordinal));

    private void Add(StepKind kind, TracedMessage? message, string peer, ulong senderLamport)
    {
        if (message is null)
            return;
        lock (_gate)
        {
            foreach (var trace in _open)
            {
                var isFollowed = message.Subject.Length == 0 ? trace.Exchanges.Contains(message.Exchange) : Covers(trace.Subjects, message.Subject);
                if (!isFollowed || trace.Steps.Count >= MaxSteps)
                    continue;
                trace.Exchanges.Add(message.Exchange);
                trace.Steps.Add(NewStep(kind, message, peer, senderLamport));
            }
        }
    }

    private TraceStep NewStep(StepKind kind, TracedMessage message, string peer, ulong senderLamport) => new(
        kind, message with { Text = string.Concat(message.Text.EnumerateRunes().Take(MaxText)) }, peer, tick(), senderLamport, time.GetUtcNow().UtcTicks);

    private sealed record OpenTrace(string Id, IReadOnlyList<string> Subjects, List<TraceStep> Steps, HashSet<string> Exchanges);
}

/// <summary>Gives the recorder to the parts that Akka creates without services, such as mailboxes.</summary>
internal sealed class SystemTraces : IExtension
{
    /// <summary>Null if the application has no event stream.</summary>
    public TraceRecorder? Recorder { get; set; }

    /// <summary>The recorder while a trace is open.</summary>
    public TraceRecorder? Active => Recorder is { IsOn: true } recorder ? recorder : null;

    public static SystemTraces Get(ActorSystem system) => system.WithExtension<SystemTraces, Provider>();

    /// <summary>The subject of a DistributedData key. It omits the type and the part, because a command need not name them.</summary>
    public static string CrdtSubject(string key) => key.Split('/') is ["crdt", _, var name, ..] ? $"crdt/{name}" : key;

    private sealed class Provider : ExtensionIdProvider<SystemTraces>
    {
        public override SystemTraces CreateExtension(ExtendedActorSystem system) => new();
    }
}
