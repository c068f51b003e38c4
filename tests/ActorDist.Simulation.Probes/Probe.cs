using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using ActorDist.Simulation.Networking;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Probes;

/// <summary>Small programs that print what they observe in the simulator. SimulatorSpec has the expected output.</summary>
internal static class Probe
{
    private static readonly IPEndPoint Address = new(IPAddress.Loopback, 7);

    public static async Task Time()
    {
        var clock = Stopwatch.StartNew();
        await Task.Delay(TimeSpan.FromDays(2));
        var thread = new Thread(() => Thread.Sleep(TimeSpan.FromDays(1)));
        thread.Start();
        thread.Join();
        for (var spin = Stopwatch.StartNew(); spin.ElapsedMilliseconds < 20;)
            Thread.SpinWait(1);
        Machine.Current.ClockOffset = TimeSpan.FromDays(10);
        Console.WriteLine($"{clock.Elapsed.TotalHours:0} hours; {DateTime.UtcNow:yyyy-MM-dd}");
    }

    public static async Task Entropy()
    {
        await Task.WhenAll(Enumerable.Range(0, 10).Select(number => Task.Run(() => Console.Write(number))));
        Console.WriteLine($" {Guid.NewGuid()} {Random.Shared.Next()} {RandomNumberGenerator.GetInt32(int.MaxValue)} "
            + $"{new object().GetHashCode()} {StringComparer.Ordinal.GetHashCode("text")} {HashCode.Combine(1, 2)}");
    }

    public static async Task AbortedAccept()
    {
        using var listener = new TcpListener(Address);
        listener.Start();
        var accept = Task.Run(listener.AcceptSocket);
        await Task.Delay(TimeSpan.FromSeconds(1));
        listener.Stop();
        await Task.WhenAny(accept);
        Console.WriteLine($"{accept.Status}; standard input is open: {Path.Exists("/proc/self/fd/0")}");
    }

    public static async Task Faults()
    {
        var server = new Machine("server");
        var link = Network.Between(Machine.Current, server);
        using var first = await ConnectAsync();
        await ObserveAsync("healthy", first, () => { });
        server.Pause(TimeSpan.FromSeconds(5));
        await ObserveAsync("paused", first, () => { });
        link.Block();
        await ObserveAsync("partitioned", first, link.Unblock);
        server.Kill();
        await ObserveAsync("killed", first, () => { });
        using var refused = new TcpClient();
        Report(() => refused.Connect(Address));

        using var second = await ConnectAsync();
        server.LosePower();
        await ObserveAsync("no power", second, () => server.Start(EchoAsync));

        async Task<Socket> ConnectAsync()
        {
            server.Start(EchoAsync);
            await Task.Delay(TimeSpan.FromSeconds(1));
            var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(Address);
            return socket;
        }
    }

    /// <summary>Overwrites 64 synced sectors without a sync, many times, and lists the ways in which the file came back.</summary>
    public static async Task Disk()
    {
        var machine = new Machine("writer");
        var outcomes = new SortedSet<string>(StringComparer.Ordinal);
        for (var round = 0; round < 40; round++)
        {
            machine.Start(() =>
            {
                using var file = File.OpenHandle(Path.Combine(machine.Disk.Root, "file"), FileMode.Create, FileAccess.Write);
                RandomAccess.Write(file, Enumerable.Repeat((byte)'a', 64 * 512).ToArray(), 0);
                RandomAccess.FlushToDisk(file);
                RandomAccess.Write(file, Enumerable.Repeat((byte)'b', 64 * 512).ToArray(), 0);
                return Task.CompletedTask;
            });
            await Task.Delay(TimeSpan.FromSeconds(1));
            outcomes.Add($"exit: {Letters()}");
            machine.LosePower();
            outcomes.Add($"power loss: {Letters()}");
        }

        Console.WriteLine(string.Join("; ", outcomes));
        string Letters() => string.Concat(File.ReadAllText(Path.Combine(machine.Disk.Root, "file")).Distinct().Order());
    }

    public static Task Unsupported()
    {
        Report(() => new UdpClient().Dispose());
        Report(() => Dns.GetHostEntry(Dns.GetHostAddresses("localhost").Single()));
        return Task.CompletedTask;
    }

    /// <summary>The framework's finalizers take locks that programs take too, such as the one of <see cref="ThreadLocal{T}"/>.</summary>
    public static Task FinalizerHoldsLock()
    {
        var gate = new Lock();
        return EnterAfterFinalizer(gate.Enter, gate.Exit);
    }

    public static Task FinalizerHoldsMonitor()
    {
        var gate = new object();
        return EnterAfterFinalizer(() => Monitor.Enter(gate), () => Monitor.Exit(gate));
    }

    /// <summary>The finalizer thread is blocked here, so waiting for it would never end.</summary>
    public static Task FinalizerAwaitsMonitor()
    {
        var gate = new object();
        var rival = new Thread(() => Monitor.Enter(gate));
        lock (gate)
        {
            SlowFinalizer.Start(hold: () => { }, release: () => Monitor.Enter(gate));
            rival.Start();
            Thread.Sleep(TimeSpan.FromSeconds(1));
            Console.WriteLine("released");
        }

        return Task.CompletedTask;
    }

    public static Task Deadlock() => new TaskCompletionSource().Task;

    public static Task EndlessLoop()
    {
        while (true)
            Thread.SpinWait(1);
    }

    public static Task Crash()
    {
        ThreadPool.QueueUserWorkItem(_ => throw new InvalidOperationException("broken"));
        return Task.Delay(TimeSpan.FromSeconds(1));
    }

    private static Task EnterAfterFinalizer(Action enter, Action exit)
    {
        SlowFinalizer.Start(enter, exit);
        var steps = Scheduler.Steps;
        enter();
        Console.WriteLine($"entered after {Scheduler.Steps - steps} steps");
        return Task.CompletedTask;
    }

    private static async Task EchoAsync()
    {
        using var listener = new TcpListener(Address);
        listener.Start();
        try
        {
            using var client = await listener.AcceptTcpClientAsync();
            await client.GetStream().CopyToAsync(client.GetStream());
        }
        finally
        {
            Console.Write("the server ran its cleanup; ");
        }
    }

    private static async Task ObserveAsync(string fault, Socket socket, Action healAfterNineSeconds)
    {
        var clock = Stopwatch.StartNew();
        await using var heal = new Timer(_ => healAfterNineSeconds(), state: null, TimeSpan.FromSeconds(9), Timeout.InfiniteTimeSpan);
        socket.Send("x"u8);
        var count = socket.Receive(new byte[1].AsSpan(), SocketFlags.None, out var error);
        Console.Write($"{fault}: {(error != SocketError.Success ? error : count == 0 ? "closed" : "echo")} after {clock.Elapsed.TotalSeconds:0} s; ");
    }

    private static void Report(Action call)
    {
        try
        {
            call();
        }
        catch (Exception e) when (e is SocketException or NotSupportedException)
        {
            Console.Write($"{(e is SocketException socket ? socket.SocketErrorCode : e.Message)}; ");
        }
    }
}
