using Xunit;

namespace ActorDist.Core.Tests.Membership;

/// <summary>Five members run the crash evidence protocol. They must down every dead member and no live one.</summary>
public sealed class CrashWorldTests
{
    private const int Members = 5;
    private static readonly TimeSpan Soon = TimeSpan.FromMilliseconds(600);

    /// <summary>The faults to combine in every order: kills, pauses, dropped connections and false refusals.</summary>
    private static readonly (string Name, Action<CrashWorld> Do)[] Faults =
    [
        .. ((int[])[0, 1, 3, 4]).Select(i => ($"kill {i}", (Action<CrashWorld>)(world => world.Kill(i)))),
        ("pause 0", world => world.Pause(0)),
        ("pause 4", world => world.Pause(4)),
        ("loss 1-0", world => world.Lose(1, 0, TimeSpan.Zero)),
        ("refuse 3 but for 4", world =>
        {
            foreach (var from in (int[])[0, 1, 2])
            {
                world.Firewall.Add((from, 3));
                world.Lost.Add((from, 3));
                world.Lost.Add((3, from));
                world.Lose(from, 3, TimeSpan.Zero);
            }
        }),
        ("deaf decider", world => world.OnDowning = downing => world.Kill(downing.By)),
    ];

    /// <summary>Akka's leader may wait several seconds for gossip before it removes a process that has stopped cleanly.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public void An_exited_member_is_not_downed_if_the_leader_removes_it_in_time(int member)
    {
        var world = new CrashWorld(Members, seed: 1);
        world.MarkExiting(member);
        world.AnnounceExit(member);
        world.Kill(member);
        world.RunFor(TimeSpan.FromSeconds(5.5));
        world.Remove(member);
        world.RunFor(TimeSpan.FromSeconds(5));

        Assert.Empty(world.Downings);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public void An_exited_member_that_the_leader_does_not_remove_is_downed_after_six_seconds(int member)
    {
        var world = new CrashWorld(Members, seed: 1);
        world.MarkExiting(member);
        world.AnnounceExit(member);
        world.Kill(member);
        world.RunFor(TimeSpan.FromSeconds(8));

        var downing = Assert.Single(world.Downings);
        Assert.Equal(member, downing.Victim);

        // The decision waits for the next probe round, which is at most a second later.
        Assert.InRange(downing.At.TotalSeconds, 6, 7.2);
    }

    [Fact]
    public void A_member_that_crashes_while_it_is_exiting_is_downed_at_once()
    {
        var world = new CrashWorld(Members, seed: 1);
        world.MarkExiting(3);
        world.Kill(3);
        world.RunFor(Soon);

        Assert.Equal(3, Assert.Single(world.Downings).Victim);
    }

    [Fact]
    public void A_member_that_ends_after_its_leaving_has_timed_out_is_downed_at_once()
    {
        var world = new CrashWorld(Members, seed: 1);
        world.AnnounceExit(3);
        world.Kill(3);
        world.RunFor(Soon);

        Assert.Equal(3, Assert.Single(world.Downings).Victim);
    }

    [Fact]
    public void An_announcement_counts_even_if_it_arrives_before_the_gossip()
    {
        var world = new CrashWorld(Members, seed: 1);
        world.AnnounceExit(3);
        world.MarkExiting(3);
        world.Kill(3);
        world.RunFor(TimeSpan.FromSeconds(2.5));

        Assert.Empty(world.Downings);
    }

    /// <summary>An exiting member is sent no announcements, because it may be gone.</summary>
    [Fact]
    public void An_exiting_member_does_not_down_another_exiting_member_at_once()
    {
        var world = new CrashWorld(Members, seed: 1);
        world.MarkExiting(0);
        world.MarkExiting(3);
        world.Kill(3);
        world.RunFor(TimeSpan.FromSeconds(2.5));

        Assert.DoesNotContain(world.Downings, downing => downing.By == 0);
    }

    [Fact]
    public void An_exiting_member_downs_a_crashed_member_at_once()
    {
        var world = new CrashWorld(Members, seed: 1);
        world.MarkExiting(0);
        world.Kill(3);
        world.RunFor(Soon);

        var downing = Assert.Single(world.Downings);
        Assert.Equal((0, 3), (downing.By, downing.Victim));
    }

    [Fact]
    public void A_crash_is_decided_at_once_while_an_exited_member_awaits_its_removal()
    {
        var world = new CrashWorld(Members, seed: 1);
        world.MarkExiting(0);
        world.AnnounceExit(0);
        world.Kill(0);
        world.Kill(3);
        world.RunFor(Soon);

        Assert.Equal(3, Assert.Single(world.Downings).Victim);
    }

    [Theory]
    [FullTier]
    [InlineData(0)]
    [InlineData(150)]
    public void Should_down_the_dead_and_nobody_else_in_every_order_of_four_faults(int gapMilliseconds)
    {
        var downings = 0;
        foreach (var order in Orders(4, []))
        {
            var world = new CrashWorld(Members, seed: 1);
            var name = string.Join(", ", order.Select(i => Faults[i].Name));
            foreach (var fault in order)
            {
                Faults[fault].Do(world);
                world.RunFor(TimeSpan.FromMilliseconds(gapMilliseconds));
            }

            world.RunFor(TimeSpan.FromSeconds(5));
            // If member 4 is not running, no member can veto for member 3. False refusals may then get member 3 downed.
            var isTalkedTo = world.StateOf(4) == CrashWorld.ProcessState.Running;
            Assert.All(world.Downings, downing => Assert.True(downing.HadEnded || (downing.Victim == 3 && !isTalkedTo), $"{name}: {downing}"));
            downings += world.Downings.Count;

            var alive = Enumerable.Range(0, Members).Count(i => world.StateOf(i) == CrashWorld.ProcessState.Running);
            var isWhole = world.Lost.Count == 0 && alive > Members / 2;
            for (var i = 0; isWhole && i < Members; i++)
                Assert.True(world.StateOf(i) == CrashWorld.ProcessState.Killed != world.IsMember(i), $"{name}: {i} is {world.StateOf(i)}");
        }

        Assert.True(downings > 1000, $"{downings} downings");
    }

    [Fact]
    public void Should_down_a_killed_member_within_a_fraction_of_a_second()
    {
        var world = new CrashWorld(Members, seed: 1);

        world.Kill(4);
        world.RunFor(TimeSpan.FromSeconds(2));

        var downing = Assert.Single(world.Downings);
        Assert.Equal((0, 4, true), (downing.By, downing.Victim, downing.HadEnded));
        Assert.True(downing.At < TimeSpan.FromMilliseconds(200), $"{downing.At}");
    }

    [Fact]
    public void Another_member_decides_if_the_decider_dies_before_its_decision_spreads()
    {
        var world = new CrashWorld(Members, seed: 1);
        world.OnDowning = downing =>
        {
            world.OnDowning = null;
            world.Kill(downing.By);
        };

        world.Kill(4);
        world.RunFor(TimeSpan.FromSeconds(3));

        Assert.Equal([(0, 4), (1, 0), (1, 4)], world.Downings.Select(downing => (downing.By, downing.Victim)).Order());
        Assert.False(world.IsMember(0));
        Assert.False(world.IsMember(4));
    }

    [Fact]
    public void Should_find_no_evidence_when_no_majority_is_left()
    {
        var world = new CrashWorld(Members, seed: 1);

        world.Kill(2);
        world.Kill(3);
        world.Kill(4);
        world.RunFor(TimeSpan.FromSeconds(5));

        Assert.Empty(world.Downings);
    }

    [Fact]
    public void Should_leave_a_paused_member_to_the_resolver()
    {
        var world = new CrashWorld(Members, seed: 1);

        world.Pause(4);
        for (var i = 0; i < 4; i++)
            world.Lose(i, 4, TimeSpan.Zero);
        world.RunFor(TimeSpan.FromSeconds(5));
        world.Resume(4);
        world.RunFor(TimeSpan.FromSeconds(5));

        Assert.Empty(world.Downings);
    }

    /// <summary>
    /// Firewalls refuse probes of live processes, messages and connections are lost, and processes pause and die. Each member stays in
    /// contact with one peer, so it must not be downed while it lives. A dead member must be downed if a connected majority remains.
    /// </summary>
    [Fact]
    public void A_live_member_is_never_downed_while_one_peer_still_reaches_it()
    {
        var (lies, downings) = (0, 0);
        for (var seed = 0; seed < 500; seed++)
        {
            var random = new Random(seed);
            var world = new CrashWorld(Members, seed) { LongestDelay = TimeSpan.FromMilliseconds(random.Next(1, 40)) };
            var liars = random.Next(2) == 0;
            // A peer that still reaches a suspected member vetoes its downing. The veto must reach the node that decides, so only one
            // member's links also drop messages.
            var cut = random.Next(Members);
            for (var victim = 0; liars && victim < Members; victim++)
            {
                var talker = (victim + 1 + random.Next(Members - 1)) % Members;
                foreach (var from in Enumerable.Range(0, Members).Where(i => i != victim && i != talker && random.Next(3) > 0))
                {
                    world.Firewall.Add((from, victim));
                    lies++;
                    if (victim == cut)
                    {
                        world.Lost.Add((from, victim));
                        world.Lost.Add((victim, from));
                    }
                }
            }

            for (var i = 0; i < 40; i++)
            {
                var (at, of, by) = (TimeSpan.FromMilliseconds(random.Next(6000)), random.Next(Members), random.Next(Members));
                // Runs with false refusals have no kills or pauses, because those could silence the only peer that can veto.
                var kind = random.Next(liars ? 1 : 30);
                Action fault = kind switch
                {
                    29 => () => world.Kill(of),
                    28 => () => world.Pause(of),
                    > 24 => () => world.Resume(of),
                    _ => () => LoseAnother(world, by, of),
                };
                world.After(at, fault);
            }

            world.RunFor(TimeSpan.FromSeconds(10));
            downings += world.Downings.Count;
            Assert.All(world.Downings, downing => Assert.True(downing.HadEnded, $"seed {seed}: {downing}"));
            var running = Enumerable.Range(0, Members).Count(i => world.StateOf(i) == CrashWorld.ProcessState.Running);
            for (var i = 0; !liars && running > Members / 2 && i < Members; i++)
                Assert.True(world.StateOf(i) != CrashWorld.ProcessState.Killed || !world.IsMember(i), $"seed {seed}: {i} died and is a member");
        }

        Assert.True(lies > 1000, $"{lies} lies");
        Assert.True(downings > 100, $"{downings} downings");
    }

    [Fact]
    public void False_refusals_down_a_live_member_if_the_only_veto_is_lost()
    {
        // Only member 4 reaches member 3, and its messages to the others are lost. This shows that the other tests depend on the veto.
        var world = new CrashWorld(Members, seed: 1);
        foreach (var from in (int[])[0, 1, 2])
        {
            world.Firewall.Add((from, 3));
            world.Lost.Add((from, 3));
            world.Lost.Add((3, from));
            world.Lost.Add((4, from));
            world.Lose(from, 3, TimeSpan.Zero);
        }

        world.RunFor(TimeSpan.FromSeconds(3));

        Assert.Contains(world.Downings, downing => downing is { Victim: 3, HadEnded: false });
        Assert.True(world.Downings[0].At > Soon / 2);
    }

    private static void LoseAnother(CrashWorld world, int member, int peer)
    {
        if (member != peer)
            world.Lose(member, peer, TimeSpan.Zero);
    }

    private static IEnumerable<int[]> Orders(int length, int[] begun)
    {
        if (begun.Length == length)
        {
            yield return begun;
            yield break;
        }

        for (var i = 0; i < Faults.Length; i++)
        {
            if (!begun.Contains(i))
            {
                foreach (var order in Orders(length, [.. begun, i]))
                    yield return order;
            }
        }
    }
}
