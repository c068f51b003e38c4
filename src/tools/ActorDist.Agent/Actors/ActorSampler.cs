using System.Diagnostics;
using ActorDist.Agent.AkkaBindings;
using ActorDist.Agent.Tapping;
using ActorDist.Node.Actors;
using Akka.Actor;

namespace ActorDist.Agent.Actors;

/// <summary>Joins a census of the actors with the counts of their messages. It works only while it is asked. Thread-safe.</summary>
internal sealed class ActorSampler(ExtendedActorSystem system) : IExtension
{
    public const string NotCounted = "This node runs the stock files of Akka, so its messages are not counted or followed.";

    private static readonly TimeSpan Window = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private Task<NodeActors>? _sample;

    public static ActorSampler Of(ActorSystem system) => system.WithExtension<ActorSampler, Provider>();

    /// <summary>Takes a second, to measure the rates. Concurrent callers share one sample.</summary>
    public Task<NodeActors> SampleAsync()
    {
        lock (_gate)
            return _sample is { IsCompleted: false } running ? running : _sample = Task.Run(MeasureAsync);
    }

    private static IEnumerable<ActorRow> Merge(IEnumerable<ActorRow> rows) => rows.GroupBy(row => (row.Type, row.IsAkkas))
        .Select(same => new ActorRow(same.Key.Type, same.Key.IsAkkas, Sum(same, row => row.Count), Sum(same, row => row.Mailbox))
        {
            PerSecond = same.Any(row => row.PerSecond is not null) ? same.Sum(row => row.PerSecond) : null,
            Restarts = Sum(same, row => row.Restarts),
        })
        .OrderBy(row => row.Type, StringComparer.Ordinal);

    private static long? Sum(IEnumerable<ActorRow> rows, Func<ActorRow, long?> figure) =>
        rows.Any(row => figure(row) is not null) ? rows.Sum(figure) : null;

    private async Task<NodeActors> MeasureAsync()
    {
        if (!RewrittenAkka.IsLoaded)
        {
            var stock = ActorCensus.Take(system);
            return stock with { Gaps = [NotCounted, .. stock.Gaps] };
        }

        var tap = ActorTap.Of(system);
        var received = tap.Kinds.ToDictionary(kind => kind, kind => kind.Received);
        var sent = tap.Kinds.SelectMany(kind => kind.Flows).ToDictionary(flow => flow, flow => flow.Count);
        var start = Stopwatch.GetTimestamp();
        await Task.Delay(Window, CancellationToken.None);
        var seconds = Stopwatch.GetElapsedTime(start).TotalSeconds;

        // A type whose actors have all stopped stays listed, because many live for only one request.
        var actors = tap.Kinds.Where(kind => kind.Received > 0 || kind.Author is not Author.None).Select(RowOfKind).ToList();
        var messages = tap.Kinds.SelectMany(kind => kind.Flows).Select(RowOfFlow).OrderByDescending(row => row.Count).ToList();
        var census = ActorCensus.Take(system);
        var limit = $"Only {ActorTap.MaxKinds} types of actors and {ActorTap.MaxFlows} kinds of messages are told apart.";
        return census with
        {
            Actors = [.. Merge(census.Actors.Concat(actors))],
            Messages = messages,
            Gaps = tap.IsFull ? [.. census.Gaps, limit] : census.Gaps,
        };

        double RateOf(long count) => Math.Round(count / seconds, 1);

        ActorRow RowOfKind(ActorKind kind)
        {
            long? zero = kind.Author is Author.None ? null : 0;
            return new ActorRow(kind.Name, kind.Author is Author.Akka, Count: zero, Mailbox: zero)
            {
                PerSecond = kind.IsPlumbing ? null : RateOf(kind.Received - received.GetValueOrDefault(kind)),
                Restarts = zero + kind.Restarts,
            };
        }

        MessageRow RowOfFlow(MessageFlow flow)
        {
            var rate = RateOf(flow.Count - sent.GetValueOrDefault(flow));
            return new MessageRow(flow.From.Node ?? tap.Node, flow.From.Name, flow.Message.Name, flow.To.Name, flow.Count, rate)
            {
                IsFromAkka = flow.From.Author is Author.Akka,
                IsToAkka = flow.To.Author is Author.Akka,
                IsAkkas = MessageFlow.IsAkkas(flow.From, flow.Message, flow.To),
            };
        }
    }

    private sealed class Provider : ExtensionIdProvider<ActorSampler>
    {
        public override ActorSampler CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
