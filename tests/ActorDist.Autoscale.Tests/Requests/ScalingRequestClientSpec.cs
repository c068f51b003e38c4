using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Cluster.Events;
using Akka.Actor;
using Akka.Actor.Dsl;
using Xunit;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Autoscale.Tests.Requests;

/// <summary>The outcome that a caller gets if the first copies of its request go unanswered, as they do when the owner crashes.</summary>
[Slow]
public sealed class ScalingRequestClientSpec : IAsyncLifetime
{
    private readonly ActorSystem _system = ActorSystem.Create("requests");

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync() => await _system.Terminate().WaitAsync(Eventually.Patience);

    [Theory]
    [InlineData(0, Outcome.Failed, FailureCause.Unavailable, Outcome.Failed)]
    [InlineData(1, Outcome.Failed, FailureCause.Unavailable, Outcome.Unknown)]
    [InlineData(1, Outcome.Failed, FailureCause.Conflict, Outcome.Failed)]
    [InlineData(2, Outcome.Executed, FailureCause.None, Outcome.Executed)]
    internal async Task A_request_that_may_have_run_is_not_reported_as_failed(int unanswered, Outcome then, FailureCause cause, Outcome told)
    {
        var copies = 0;
        var region = _system.ActorOf(actor => actor.Receive<Submit>((submit, context) =>
        {
            if (++copies > unanswered)
                context.Sender.Tell(new Reply(submit.RequestId, then, Cause: cause, Error: "The owner's words."));
        }));
        var retryAfter = unanswered == 0 ? Eventually.Patience : TimeSpan.FromMilliseconds(50);
        using var telemetry = new RequestTelemetry(new NodeEventLog("n1", 1, EventSettings.Usual, TimeProvider.System));
        var client = new ScalingRequestClient(region, new ScalingRequestSettings(1, true, Eventually.Patience, retryAfter, 1), telemetry);

        var reply = await client.SubmitAsync(new ScalingRequest("r1", "web", 2), TestContext.Current.CancellationToken);

        Assert.Equal(told, reply.Outcome);
        Assert.EndsWith("The owner's words.", reply.Error, StringComparison.Ordinal);
    }
}
