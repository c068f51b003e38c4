using System.Diagnostics;
using System.Net;
using System.Runtime.CompilerServices;
using ActorDist.Simulation;
using Akka.Actor;
using ClusterTests;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Shop;
using Xunit;

namespace ActorDist.Testbed.Tests;

/// <summary>Each simulated machine has its own static fields, ports, files and settings.</summary>
[FullTier]
public sealed class SimulatedMachineSpec
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly HttpClient Http = new() { Timeout = Second };

    [SimulatedFact]
    public async Task The_template_catches_values_in_a_static_field()
    {
        await using var cluster = await DurabilityTests.StartAsync(_ => Props.Create<StaticStore>());
        Assert.Equal("lost", (await Assert.ThrowsAsync<NotHeldException>(() => DurabilityTests.CheckAsync(cluster))).Judgement.Anomaly);
    }

    [SimulatedFact]
    public async Task Each_start_has_its_own_static_fields_of_every_kind()
    {
        SimulatedWorld.ShareStatics(typeof(Common));
        var (first, second) = (new SimulatedMachine("a"), new SimulatedMachine("b"));

        string[] seen = [.. await Task.WhenAll(OnAsync(first, CountAsync), OnAsync(second, CountAsync)), await OnAsync(first, CountAsync)];

        Assert.Equal(["a a a 3 13 3 3", "b b b 3 13 3 3", "a a a 3 13 3 3"], seen);
        Assert.Equal((0, 9), (Fields.Plain, Common.Count));

        static async Task<string> CountAsync()
        {
            Eager.Touch();
            for (var i = 0; i < 3; i++, await Task.Delay(10))
            {
                Interlocked.Increment(ref Fields.Plain);
                Fields.Volatile++;
                Generic<string>.Items.Add("item");
                Common.Count++;
            }

            var reflected = typeof(Fields).GetField(nameof(Fields.Plain))!.GetValue(null);
            return $"{Fields.Slow} {Fields.ByModule} {Fields.ByOtherType} {Fields.Plain} {Fields.Volatile} {Generic<string>.Items.Count} {reflected}";
        }
    }

    [SimulatedFact]
    public async Task Thread_static_fields_do_not_survive_their_process()
    {
        var machine = new SimulatedMachine("a");
        for (var start = 0; start < 3; start++)
            Assert.Equal((1, 2), await OnAsync(machine, () => Task.FromResult((++Fields.OfThread, ++Fields.OfThread))));
    }

    [SimulatedFact]
    public async Task Lazy_static_fields_stay_on_their_machine_if_the_factory_blocks()
    {
        Assert.Equal(["a a a", "b b b"], await Task.WhenAll(OnAsync(new("a"), ReadAsync), OnAsync(new("b"), ReadAsync)));

        static Task<string> ReadAsync() =>
            Task.FromResult($"{LazyInitializer.EnsureInitialized(ref Fields.ByReference, SlowName)} {Fields.Lazy.Value} {Fields.ByReference}");
    }

    [SimulatedFact]
    public async Task Machines_listen_on_the_same_port_and_a_static_client_stays_behind_its_partition()
    {
        var (left, right, client) = (await StartWebAsync("left"), await StartWebAsync("right"), new SimulatedMachine("client"));
        Assert.Equal([left.Address, right.Address], await Dns.GetHostAddressesAsync("shop.local"));
        Assert.Equal("right right 10.0.0.1", await Http.GetStringAsync($"http://{right.Address}/"));

        using (client.PartitionFrom(right))
        {
            Assert.Equal("left left 10.0.1.3", await OnAsync(client, () => Http.GetStringAsync("http://left/")));
            await OnAsync(client, () => Assert.ThrowsAsync<TaskCanceledException>(() => Http.GetStringAsync($"http://{right.Address}/")));
        }

        left.Stop();
        await Task.Delay(10 * Second);
        Assert.Equal((false, true, true), (left.IsRunning, File.Exists($"{left.Folder}/stopped"), right.IsRunning));
    }

    [SimulatedFact]
    public async Task Data_protection_keys_and_content_files_stay_on_their_machine()
    {
        foreach (var machine in new SimulatedMachine[] { new("a"), new("b") })
        {
            var home = await OnAsync(machine, async () =>
            {
                new ServiceCollection().AddDataProtection().Services.BuildServiceProvider().GetDataProtector("test").Protect("secret");
                foreach (var folder in new[] { ".", AppContext.BaseDirectory, Path.GetDirectoryName(typeof(Fields).Assembly.Location) })
                    await File.AppendAllTextAsync($"{folder}/written", Environment.MachineName);
                return Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
            });

            Assert.StartsWith(Environment.CurrentDirectory, home, StringComparison.Ordinal);
            Assert.Single(Directory.GetFiles($"{home}/.aspnet/DataProtection-Keys"));
            Assert.Equal(new string(machine.Name[0], 3), await File.ReadAllTextAsync($"{machine.Folder}/written"));
        }

        Assert.False(File.Exists($"{AppContext.BaseDirectory}/written"));
    }

    [SimulatedFact]
    public async Task A_kill_rolls_back_a_SQLite_transaction_and_releases_its_lock()
    {
        var machine = new SimulatedMachine("db");
        machine.Start(new SimulatedProgram(async () =>
        {
            await QueryAsync("create table t(x); insert into t values (1); begin immediate; insert into t values (10)");
            await Task.Delay(Timeout.Infinite);
        }));
        await Task.Delay(Second);
        machine.Kill();

        Assert.Equal(101L, await OnAsync(machine, () => QueryAsync("insert into t values (100); select sum(x) from t")));
        Assert.True(File.Exists($"{machine.Folder}/app.db"));

        static Task<object?> QueryAsync(string sql)
        {
            var connection = new SqliteConnection("Data Source=app.db");
            connection.Open();
            return new SqliteCommand(sql, connection).ExecuteScalarAsync();
        }
    }

    [SimulatedFact]
    public async Task Nodes_run_different_programs_with_their_own_settings()
    {
        var content = Directory.CreateTempSubdirectory().FullName;
        await File.WriteAllTextAsync($"{content}/appsettings.json", """{ "Role": "web" }""");
        string? settings = null;

        await using var cluster = await SimulatedCluster.StartProgramsAsync(2, node => node.Name is "n1"
            ? new SimulatedProgram(typeof(ShopOptions).Assembly, $"{node.Port}", TestedNode.AddressOf("shop", node), "journal.db")
            : new SimulatedProgram(RunAsync) { ContentRoot = content, Environment = { ["Zone"] = "west" } });

        Assert.Equal(("shop", "web west"), (((HostedNode)cluster.First).System.Name, settings));
        Assert.False(File.Exists($"{cluster.First.Machine().Folder}/appsettings.json")
            && (await File.ReadAllTextAsync($"{cluster.First.Machine().Folder}/appsettings.json")).Contains("Role", StringComparison.Ordinal));

        Task RunAsync()
        {
            var builder = Host.CreateApplicationBuilder();
            settings = $"{builder.Configuration["Role"]} {builder.Configuration["Zone"]}";
            return builder.Build().RunAsync();
        }
    }

    [SimulatedFact]
    public async Task Random_disk_and_clock_faults_reach_the_program()
    {
        var (seen, last) = (new SortedSet<string>(StringComparer.Ordinal), 0L);
        await using var cluster = await SimulatedCluster.StartHostsAsync(1, (services, node) => _ = Task.Run(async () =>
        {
            await using var file = new FileStream($"{node.Folder}/data", FileMode.Append, FileAccess.Write, FileShare.Read, bufferSize: 0);
            Note(file.Length < last, "lost");
            while (true)
            {
                var (wall, clock) = (DateTime.UtcNow, Stopwatch.StartNew());
                file.Flush(flushToDisk: true);
                Note(clock.ElapsedMilliseconds > 40, "slow");
                Note(Record.Exception(() => file.WriteByte(1)) is IOException, "full");
                last = file.Length;
                await Task.Delay(Second);
                Note((DateTime.UtcNow - wall - clock.Elapsed).Duration() > Second / 2, "jump");
            }
        }));

        await cluster.BreakAtRandomAsync(
            1, 900 * Second, 5 * Second, SimulatedNemesis.PowerLoss, SimulatedNemesis.SlowDisk, SimulatedNemesis.FullDisk, SimulatedNemesis.ClockJump);

        Assert.Equal("full jump lost slow", string.Join(' ', seen));

        void Note(bool happened, string effect) => seen.UnionWith(happened ? [effect] : []);
    }

    [SimulatedFact]
    public async Task A_write_through_file_survives_a_power_loss()
    {
        var (machine, text) = (new SimulatedMachine("a"), new string('x', 20_000));
        await OnAsync(machine, async () =>
        {
            foreach (var options in new[] { FileOptions.None, FileOptions.WriteThrough })
            {
                await using var file = new StreamWriter(File.Create($"{options}", bufferSize: 0, options));
                await file.WriteAsync(text);
            }

            return true;
        });

        machine.LosePower();

        Assert.Equal(text, await File.ReadAllTextAsync($"{machine.Folder}/WriteThrough"));
        Assert.NotEqual(text, await File.ReadAllTextAsync($"{machine.Folder}/None"), StringComparer.Ordinal);
    }

    [SimulatedFact]
    public async Task Only_a_sync_makes_a_file_durable()
    {
        var (machine, text, given) = (new SimulatedMachine("a"), new string('x', 200_000), Directory.CreateTempSubdirectory().FullName);
        await OnAsync(machine, async () =>
        {
            Directory.CreateDirectory("staging");
            foreach (var name in new[] { "1", "2", "replaced", "staging/inner", $"{given}/outside", $"{given}/synced" })
                await File.WriteAllTextAsync(name, text);
            File.Copy("1", "copied");
            File.Copy("1", "synced-copy");
            foreach (var name in new[] { "replaced", "synced-copy", $"{given}/synced" })
            {
                await using var file = File.OpenWrite(name);
                file.Flush(flushToDisk: true);
            }

            File.Move("1", "moved");
            File.Replace("2", "replaced", "backup");
            Directory.Move("staging/", "live");
            return true;
        });

        machine.LosePower();

        string[] files = ["moved", "replaced", "backup", "copied", "synced-copy", "live/inner", $"{given}/outside", $"{given}/synced"];
        var whole = files.Where(name => string.Equals(File.ReadAllText(Path.Combine(machine.Folder, name)), text, StringComparison.Ordinal));
        Assert.Equal("backup synced-copy synced", string.Join(' ', whole.Select(Path.GetFileName)));
    }

    [SimulatedFact]
    public async Task A_sync_does_not_cover_a_write_made_while_it_runs()
    {
        var (machine, block) = (new SimulatedMachine("a"), Enumerable.Repeat((byte)1, 20_000).ToArray());
        using var slow = machine.SlowDisk(2 * Second);
        await OnAsync(machine, async () =>
        {
            using var file = File.OpenHandle("log", FileMode.Create, FileAccess.Write, FileShare.ReadWrite);
            await RandomAccess.WriteAsync(file, block, 0);
            var sync = Task.Run(() => RandomAccess.FlushToDisk(file));
            await Task.Delay(Second);
            await RandomAccess.WriteAsync(file, block, block.Length);
            await sync;
            return true;
        });

        machine.LosePower();

        var kept = await File.ReadAllBytesAsync($"{machine.Folder}/log");
        Assert.InRange(kept.TakeWhile(value => value == 1).Count(), block.Length, 2 * block.Length - 1);
    }

    internal static async Task<SimulatedMachine> StartWebAsync(string name)
    {
        var machine = new SimulatedMachine(name) { Aliases = { "shop.local" } };
        machine.Start(new SimulatedProgram(async () =>
        {
            var app = WebApplication.CreateSlimBuilder().Build();
            app.Run(http => http.Response.WriteAsync($"{Dns.GetHostName()} {Environment.MachineName} {http.Connection.RemoteIpAddress}"));
            await app.RunAsync("http://0.0.0.0:80");
            await File.WriteAllTextAsync("stopped", "");
        }));
        await Task.Delay(Second);
        return machine;
    }

    private static async Task<T> OnAsync<T>(SimulatedMachine machine, Func<Task<T>> main)
    {
        T result = default!;
        machine.Start(new SimulatedProgram(async () => result = await main()));
        await Eventually.HoldsAsync(() => !machine.IsRunning);
        return result;
    }

    private static string SlowName()
    {
        Thread.Sleep(Second);
        return Environment.MachineName;
    }

    [ModuleInitializer]
    internal static void InitializeModule() => Fields.ByModule = Environment.MachineName;

#pragma warning disable MA0069 // Mutable static fields are the subject.
    private static class Fields
    {
        public static int Plain;
        public static volatile int Volatile = 10;
        public static string? ByModule;
        public static string? ByOtherType;
        public static string? ByReference;

        [ThreadStatic]
        public static int OfThread;

        public static Lazy<string> Lazy { get; } = new(SlowName);

        public static string Slow => Generic<int>.Blocking;
    }

    private static class Generic<T>
    {
        public static readonly List<T> Items = [];
        public static readonly string Blocking = Task.Run(() => Environment.MachineName).Result;
    }

    private static class Eager
    {
        static Eager() => Fields.ByOtherType = Environment.MachineName;

        public static void Touch()
        {
        }
    }

    private static class Common
    {
        public static int Count;
    }

    private sealed class StaticStore : ReceiveActor
    {
        private static readonly List<long> Values = [];

        public StaticStore()
        {
            Receive<long>(value =>
            {
                Values.Add(value);
                Sender.Tell("saved");
            });
            Receive<string>(_ => Sender.Tell(Values.ToArray()));
        }
    }
}
