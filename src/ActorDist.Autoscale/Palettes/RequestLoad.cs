using ActorDist.Autoscale.Requests;
using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using Akka.Actor;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Autoscale.Palettes;

/// <summary>
/// <c>autoscale load</c>: keeps a number of requests in flight until all are answered. A request that admission control rejects is
/// retried after a random pause. The load ends early if its client goes away.
/// </summary>
internal sealed class RequestLoad : UntypedActor, IWithTimers
{
    public const int MaxCount = 100_000;
    public const int MaxConcurrency = 1000;

    private const int Groups = 10;
    private const int MaxPreparations = 3;
    private const int FirstPauseMs = 50, LongestPauseMs = 2000;
    private const string TickKey = "tick";
    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(200);

    private readonly IActorRef _client;
    private readonly IScalingRequests _requests;
    private readonly LoadGroups? _groups;
    private readonly Admit? _admit;
    private readonly string _prefix;
    private readonly int _count;
    private readonly int _concurrency;
    private readonly TimeProvider _time = TimeProvider.System;
    private readonly CancellationTokenSource _stopped = new();
    private readonly List<double> _latencies = [];
    private readonly int[] _outcomes = new int[Enum.GetValues<Outcome>().Length];
    private readonly long _started;
    private string _firstError = "";
    private int _submitted;

    public RequestLoad(
        IActorRef client, IScalingRequests requests, LoadGroups? groups, Admit? admit, string prefix, int count, int concurrency)
    {
        _groups = groups;
        (_client, _requests, _admit, _prefix, _count, _concurrency) = (client, requests, admit, prefix, count, concurrency);
        _started = _time.GetTimestamp();
    }

    /// <summary>Returns a permit for one request, or null if the node is overloaded.</summary>
    public delegate ValueTask<IDisposable?> Admit(CancellationToken cancellation);

    public ITimerScheduler Timers { get; set; } = null!;

    private int Ended => _outcomes.Sum();

    public static Props Props(
        IActorRef client, IScalingRequests requests, LoadGroups? groups, Admit? admit, string prefix, int count, int concurrency) =>
        Akka.Actor.Props.Create(() => new RequestLoad(client, requests, groups, admit, prefix, count, concurrency))
            .WithDeploy(Deploy.Local);

    protected override void PreStart()
    {
        Context.Watch(_client);
        Timers.StartPeriodicTimer(TickKey, Tick.Instance, TickInterval);
        Submit();
    }

    protected override void PostStop()
    {
        _stopped.Cancel();
        _stopped.Dispose();
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Answered answered:
                _latencies.Add(_time.GetElapsedTime(answered.Since).TotalMilliseconds);
                End(answered.Reply);
                break;
            case Tick:
                _client.Tell(CommandResponse.ProgressOf(Ended, _count, "requests"));
                break;
            case Terminated:
                Context.Stop(Self);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void Submit()
    {
        while (_submitted < _count && _submitted - Ended < _concurrency)
        {
            var number = ++_submitted;
            var request = new ScalingRequest($"{_prefix}-{number:D6}", $"group-{number % Groups}", (number % 5) + 1);
            var since = _time.GetTimestamp();
            _ = SendAsync(request, _stopped.Token).PipeTo(
                Self,
                success: reply => new Answered(reply, since),
                failure: e => new Answered(new Reply(request.RequestId, Outcome.Unknown, Error: e.Message), since));
        }
    }

    private async Task<Reply> SendAsync(ScalingRequest request, CancellationToken cancellation)
    {
        var failedPreparations = 0;
        for (var pauseMs = FirstPauseMs; ; pauseMs = Math.Min(2 * pauseMs, LongestPauseMs))
        {
            using (var permit = _admit is null ? null : await _admit(cancellation))
            {
                if (_admit is null || permit is not null)
                {
                    var error = _groups is null ? null : await _groups.PrepareAsync(request.GroupId);
                    if (error is null)
                        return await _requests.SubmitAsync(request, cancellation);

                    // An earlier load with the same prefix may have executed this ID.
                    failedPreparations++;
                    if (failedPreparations == MaxPreparations)
                        return new Reply(request.RequestId, Outcome.Unknown, Error: error);
                }
            }

            await Task.Delay(Random.Shared.Next(pauseMs / 2, pauseMs), cancellation);
        }
    }

    private void End(Reply reply)
    {
        _outcomes[(int)reply.Outcome]++;
        if (_firstError.Length == 0 && reply.Outcome is not Outcome.Executed)
        {
            _firstError = reply.Error;
        }

        if (Ended < _count)
        {
            Submit();
            return;
        }

        _client.Tell(Summary());
        Context.Stop(Self);
    }

    private CommandResponse Summary()
    {
        var seconds = _time.GetElapsedTime(_started).TotalSeconds;
        _latencies.Sort();
        var data = new
        {
            Requests = _count,
            Executed = _outcomes[(int)Outcome.Executed],
            Failed = _outcomes[(int)Outcome.Failed],
            Unknown = _outcomes[(int)Outcome.Unknown],
            Seconds = Math.Round(seconds, 3),
            PerSecond = Math.Round(_count / seconds, 1),
            P50Ms = Percentile(0.5),
            P99Ms = Percentile(0.99),
            Prefix = _prefix,
            FirstError = _firstError,
        };
        var text = $"{data.Requests} requests {_prefix}-*: {data.Executed} executed, {data.Failed} failed, {data.Unknown} unknown"
            + $" in {seconds:0.00} s ({data.PerSecond:0}/s); p50 {data.P50Ms:0.0} ms, p99 {data.P99Ms:0.0} ms";
        return data.Executed == _count
            ? new CommandResponse(text, data: data)
            : new ErroredCommandResponse($"{text}; first error: {_firstError}", data: data);
    }

    private double Percentile(double share) =>
        _latencies.Count == 0 ? 0 : Math.Round(_latencies[(int)Math.Min(_latencies.Count - 1, share * _latencies.Count)], 2);

    private sealed record Answered(Reply Reply, long Since) : INoSerializationVerificationNeeded, Akka.Event.IDeadLetterSuppression;

    private sealed class Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
