using Akka.Actor;
using Akka.TestKit.Xunit;
using Xunit;

namespace AkkaBugs;

/// <summary>
/// Ask receives its reply at a path under /temp. That path has no UID, and every actor system numbers these paths from the same start.
/// </summary>
public sealed class LateReplyTests() : TestKit(Settings(port: 0))
{
    [Fact]
    public async Task A_reply_from_before_a_restart_answers_another_question()
    {
        var server = TestActor.Path.ToStringWithAddress(AddressOf(Sys));

        using var client = ActorSystem.Create("client", Settings(port: 0));
        var port = AddressOf(client).Port!.Value;
        _ = client.ActorSelection(server).Ask<string>("balance of Ada", RemainingOrDefault);
        await ExpectMsgAsync("balance of Ada");
        var firstAsker = LastSender;
        await client.Terminate();

        using var restarted = ActorSystem.Create("client", Settings(port));
        var balanceOfBob = restarted.ActorSelection(server).Ask<string>("balance of Bob", RemainingOrDefault);
        await ExpectMsgAsync("balance of Bob");
        var secondAsker = LastSender;

        firstAsker.Tell("Ada has 100");
        secondAsker.Tell("Bob has 5");

        Assert.True(await balanceOfBob is "Ada has 100", "Akka is fixed: the question about Bob got the answer about Bob.");
    }

    private static Address AddressOf(ActorSystem system) => ((ExtendedActorSystem)system).Provider.DefaultAddress;

    private static string Settings(int port) => $$"""
        akka.loglevel = OFF
        akka.test.single-expect-default = 30s
        akka.actor.provider = remote
        akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = {{port}} }
        """;
}
