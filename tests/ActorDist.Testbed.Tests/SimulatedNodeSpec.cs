using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using ActorDist.Cluster.Faults.Links;
using Akka.Actor;
using Akka.Actor.Dsl;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Shop;
using Xunit;

namespace ActorDist.Testbed.Tests;

/// <summary>The testbed's faults on simulated machines. All times are virtual.</summary>
[FullTier]
public sealed class SimulatedNodeSpec
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [SimulatedFact]
    public async Task The_minority_shuts_down()
    {
        await using var cluster = await SimulatedCluster.StartHostsAsync(3, (services, node) => services.AddAkka("app", akka => akka
            .WithRemoting(node.Name, 4053)
            .WithClustering(new ClusterOptions { SeedNodes = ["akka.tcp://app@n1:4053"] })));
        await cluster.WaitUntilUpAsync();
        await cluster.PartitionAsync("n3");
        await Task.Delay(TimeSpan.FromMinutes(2));
        Assert.Equal([true, true, false], cluster.Nodes.Select(node => node.IsThere));
    }

    [SimulatedTheory]
    [InlineData("default-executor")]
    [InlineData("channel-executor")]
    public async Task Code_stays_on_its_machine_when_the_test_calls_a_node_directly(string executor)
    {
        var (requests, stops) = (Channel.CreateUnbounded<TaskCompletionSource>(), 0);
        await using var cluster = await TestedCluster.StartAsync(1, (services, node) =>
        {
            _ = ServeAsync();
            services.AddAkka("app", akka => akka.AddHocon($"akka.actor.default-dispatcher.executor = {executor}", HoconAddMode.Prepend));
        });
        var echo = ((HostedNode)cluster.First).System.ActorOf(actor =>
        {
            Echo(actor);
            actor.OnPostStop = _ => stops++;
        });

        await Task.WhenAll(CallBoth());
        await cluster.PauseAsync("n1");
        var calls = await UnansweredAsync();
        await cluster.ResumeAsync("n1");
        await Task.WhenAll(calls);
        await cluster.KillAsync("n1");
        await UnansweredAsync();
        Assert.Equal(0, stops);

        Task[] CallBoth()
        {
            var reply = new TaskCompletionSource();
            requests.Writer.TryWrite(reply);
            return [reply.Task, echo.Ask<string>("hello")];
        }

        async Task<Task[]> UnansweredAsync()
        {
            var pending = CallBoth();
            await Task.Delay(10 * Second);
            Assert.Equal([false, false], pending.Select(call => call.IsCompleted));
            return pending;
        }

        async Task ServeAsync()
        {
            await foreach (var reply in requests.Reader.ReadAllAsync())
                reply.SetResult();
        }
    }

    [SimulatedFact]
    public async Task A_reply_reaches_the_test_although_its_node_exits_in_the_same_step()
    {
        var reply = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var cluster = await TestedCluster.StartAsync(1, (_, _) => _ = ExitAsync());

        await Task.WhenAll(
            reply.Task, reply.Task.WaitAsync(9 * Second), Task.Run(async () => await reply.Task.ConfigureAwait(false)),
            reply.Task.ContinueWith(_ => { }, TaskScheduler.Default), Task.Run(() => reply.Task.Wait()));

        Assert.False(cluster.First.IsThere);

        async Task ExitAsync()
        {
            await Task.Delay(Second);
            reply.SetResult();
            Environment.Exit(1);
        }
    }

    [SimulatedFact]
    public async Task Link_faults_apply_without_AddFaults()
    {
        await using var cluster = await TestedCluster.StartAsync(2, (services, node) => services.AddAkka("app", akka => akka
            .WithRemoting("localhost", node.Port).WithActors((system, _) => system.ActorOf(Echo, "echo"))));
        var echo = await ((HostedNode)cluster.First).System.ActorSelection($"{cluster["n2"].Address}/user/echo").ResolveOne(Second);

        await cluster.BreakAsync(new FaultShape.Slow(LinkRule.Slow("2s", jitter: null, "2kB", loss: null), "n1", "n2", OneWay: true));
        var clock = Stopwatch.StartNew();
        await echo.Ask<string>(new string('x', 6000));
        Assert.Equal((5, 0), (clock.Elapsed.Seconds, cluster.Lost));

        await cluster.CutOneWayAsync("n2", "n1");
        await Assert.ThrowsAsync<AskTimeoutException>(() => echo.Ask<string>("cut", 5 * Second));
        Assert.Equal([false, true], cluster.Nodes.Select(node => node.Lost > 0));

        await cluster.HealAsync();
        Assert.Equal("healed", await echo.Ask<string>("healed", 3 * Second));
    }

    [SimulatedFact]
    public async Task A_program_runs_from_its_Main_with_its_own_environment_and_leaves_gracefully()
    {
        await using var cluster = await SimulatedCluster.StartAsync(1, typeof(ShopOptions).Assembly, node =>
        {
            Environment.SetEnvironmentVariable("BRANCH", node.Name);
            return [$"{node.Port}", TestedNode.AddressOf("shop", node.Cluster.First), Path.Combine(node.Folder, "journal.db")];
        });
        await cluster.AddNodeAsync();
        await cluster.WaitUntilUpAsync();

        var branches = cluster.Nodes.Cast<HostedNode>().Select(node => node.Services.GetRequiredService<IConfiguration>()["BRANCH"]);
        Assert.Equal(["n1", "n2"], branches, StringComparer.Ordinal);
        Assert.Null(Environment.GetEnvironmentVariable("BRANCH"));

        var leaving = ((HostedNode)cluster["n2"]).System;
        await cluster.StopAsync("n2");
        Assert.Equal((false, true), (cluster["n2"].IsThere, leaving.WhenTerminated.IsCompletedSuccessfully));
    }

    [SimulatedFact]
    public async Task A_failed_start_throws_its_exception() =>
        await Assert.ThrowsAsync<FormatException>(() => TestedCluster.StartAsync(1, (_, _) => throw new FormatException()));

    [SimulatedFact]
    public async Task A_program_can_listen_on_both_loopback_addresses_and_wait_for_input()
    {
        using TcpListener first = new(IPAddress.Loopback, 8080), again = new(IPAddress.Loopback, 8080);
        using var second = Socket.OSSupportsIPv6 ? new TcpListener(IPAddress.IPv6Loopback, 8080) : null;
        first.Start();
        second?.Start();
        Assert.Throws<SocketException>(again.Start);

        await Assert.ThrowsAsync<TimeoutException>(() => Task.WhenAny(Task.Run(Console.ReadLine), Task.Run(Console.ReadLine)).WaitAsync(Second));
    }

    private static void Echo(IActorDsl actor) => actor.ReceiveAny((message, context) => context.Sender.Tell(message));
}
