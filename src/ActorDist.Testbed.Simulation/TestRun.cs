using System.Diagnostics;
using System.Reflection;
using System.Text;
using System.Text.Json;
using ActorDist.Simulation;
using ActorDist.Simulation.Networking;
using ActorDist.Simulation.Scheduling;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

namespace ActorDist.Testbed;

/// <summary>Runs in a simulation process. Calls one test method with one seed, and saves the outcome.</summary>
internal static class TestRun
{
    private static readonly TimeSpan AttachTimeout = TimeSpan.FromMinutes(10);

    public static void RunAndExit(string folder)
    {
        var request = JsonSerializer.Deserialize<SeedRequest>(File.ReadAllText(Path.Combine(folder, SeedRequest.FileName)))!;
        var failure = request.WaitsForDebugger && !WaitForDebugger(request)
            ? $"No debugger attached to process {Environment.ProcessId} within {AttachTimeout.TotalMinutes} minutes."
            : Simulate(request, folder);
        var outcome = new SeedOutcome(
            failure, Scheduler.Now.TotalSeconds, Environment.CpuUsage.TotalTime.TotalSeconds, ActorDist.Simulation.Scheduling.Trace.Hash);
        File.WriteAllText(Path.Combine(folder, SeedOutcome.FileName), JsonSerializer.Serialize(outcome));
        Simulator.Exit(0);
    }

    private static bool WaitForDebugger(SeedRequest request)
    {
        // Not Console.Out, whose initialization would change the run.
        using var output = new StreamWriter(Console.OpenStandardOutput()) { AutoFlush = true };
        output.WriteLine($"Seed {request.Seed} of {request.Method} waits for a debugger. Attach to process {Environment.ProcessId}.");
        return SpinWait.SpinUntil(() => Debugger.IsAttached, AttachTimeout);
    }

    private static string? Simulate(SeedRequest request, string folder)
    {
        MachineLog.Capture(folder);
        (SimulatedCluster.IsActive, SimulatedCluster.Seed) = (true, request.Seed);
        TestedCluster.SimulatedNodes = SimulatedNode.OfServices;
        // A retry loop or a recording would swallow the exception, and the test would then time out or even pass.
        Simulator.Rejected = reason => Simulator.Stop($"{Machine.Current.Name}: {reason}\n{new StackTrace(2, fNeedFileInfo: true)}");
        Scheduler.At(TimeSpan.FromMinutes(request.MaxSimulatedMinutes), () => Simulator.Stop(
            $"The test did not end within {request.MaxSimulatedMinutes} simulated minutes. If it needs longer, set MaxSimulatedMinutes."));
        var failure = Simulator.Run(request.Seed, async () =>
        {
            Ownership.Track(ActorSystems.OwnerOf);
            try
            {
                await InvokeAsync(request);
            }
            catch (Exception e)
            {
                Simulator.Stop(e.Message.StartsWith(DynamicSkipToken.Value, StringComparison.Ordinal) ? e.Message : e.ToString());
            }
        });
        return failure is null ? null : failure + string.Concat(Network.UnknownPorts.Values.Select(call =>
            $"\n{call} was refused. Nothing in the simulation listens there, and real servers cannot be reached."));
    }

    private static async Task InvokeAsync(SeedRequest request)
    {
        var (type, created) = (Type.GetType(request.Class, throwOnError: true)!, new List<object> { new LogOutput() });
        var method = type.GetMethod(
            request.Method,
            BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static | BindingFlags.FlattenHierarchy)!;
        if (request.Arguments.Count > 0)
            SerializationHelper.Instance.AddRegisteredSerializers(type.Assembly);
        var result = method.Invoke(
            method.IsStatic ? null : await CreateAsync(type, created), BindingFlags.DoNotWrapExceptions, binder: null,
            [.. request.Arguments.Select(each => SerializationHelper.Instance.Deserialize(each))], culture: null);
        if (AsyncUtility.IsAsyncVoid(method))
            throw new NotSupportedException($"{method.Name} is async void. Return a Task instead.");
        await (AsyncUtility.TryConvertToValueTask(result) ?? ValueTask.CompletedTask);

        // Disposal may contain assertions.
        foreach (var instance in Enumerable.Reverse(created))
        {
            if (instance is IAsyncDisposable disposable)
                await disposable.DisposeAsync();
            else
                (instance as IDisposable)?.Dispose();
        }
    }

    /// <summary>Creates a test class or fixture, and first the fixtures that its constructor takes.</summary>
    private static async Task<object> CreateAsync(Type type, List<object> created)
    {
        if (type.GetConstructors() is not [var constructor])
            throw new NotSupportedException($"A simulated test cannot create {type}, which must have exactly one public constructor.");
        List<object> arguments = [];
        foreach (var fixture in constructor.GetParameters().Select(parameter => parameter.ParameterType))
            arguments.Add(created.Find(fixture.IsInstanceOfType) ?? await CreateAsync(fixture, created));
        var instance = constructor.Invoke(BindingFlags.DoNotWrapExceptions, binder: null, [.. arguments], culture: null);
        created.Add(instance);
        if (instance is IAsyncLifetime lifetime)
            await lifetime.InitializeAsync();
        return instance;
    }

    /// <summary>Puts the test's output between the nodes' log lines.</summary>
    private sealed class LogOutput : ITestOutputHelper
    {
        private readonly StringBuilder _written = new();

        public string Output => _written.ToString();

        public void Write(string message)
        {
            _written.Append(message);
            Console.Write(message);
        }

        public void Write(string format, params object[] args) => Write(string.Format(format, args));

        public void WriteLine(string message) => Write($"{message}\n");

        public void WriteLine(string format, params object[] args) => WriteLine(string.Format(format, args));
    }
}
