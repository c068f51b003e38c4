using System.Reflection;
using System.Text;
using System.Text.Json;
using ActorDist.Simulation;
using ActorDist.Simulation.Running;
using ActorDist.Simulation.Runtime;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

namespace ActorDist.Testbed.Simulation;

/// <summary>An xunit test method with its class and fixtures, as a scenario for the simulator.</summary>
internal sealed record XunitScenario(string Class, string Method, IReadOnlyList<string> Arguments)
{
    /// <summary>Runs in xunit's process.</summary>
    public static async Task SweepAsync(IXunitTest test)
    {
        if (PrivateRuntime.Unsupported is { } reason)
        {
            // After a move to a newer runtime, skipping would keep a team's CI green without its simulated tests.
            var maySkip = !PrivateRuntime.SupportsPlatform;
            throw new PlatformNotSupportedException(maySkip ? DynamicSkipToken.Value + reason : reason);
        }

        var (type, method) = (test.TestMethod.TestClass.Class, test.TestMethod.MethodName);
        var attribute = test.TestMethod.FactAttributes.OfType<ISimulatedTest>().Single();
        var arguments = Array.ConvertAll(test.TestMethodArguments, each => SerializationHelper.Instance.Serialize(each));
        var call = ScenarioCall.Of(RunAsync, JsonSerializer.Serialize(new XunitScenario(type.AssemblyQualifiedName!, method, arguments)));
        var options = new SimulationOptions
        {
            Seeds = attribute.Seeds,
            MaxSimulatedMinutes = attribute.MaxSimulatedMinutes,
            MinimizeSeconds = attribute.MinimizeSeconds,
            CheckDeterminism = attribute.CheckDeterminism,
            Output = line => TestContext.Current.TestOutputHelper?.WriteLine(line),
        };
        var sweep = new SeedSweep(type.Assembly, $"{type.Name}.{method}-{test.UniqueID[..6]}", call, options)
        {
            Command = $"dotnet test --filter-method {type.FullName}.{method}",
        };
        try
        {
            await sweep.RunAsync(TestContext.Current.CancellationToken);
        }
        catch (SimulationFailedException e) when (e.Failure.StartsWith(DynamicSkipToken.Value, StringComparison.Ordinal))
        {
            throw new InvalidOperationException(e.Failure, e);
        }
    }

    private static async Task RunAsync(XunitScenario request)
    {
        try
        {
            await InvokeAsync(request);
        }
        catch (Exception e) when (e.Message.StartsWith(DynamicSkipToken.Value, StringComparison.Ordinal))
        {
            Simulator.Stop(e.Message);
        }
    }

    private static async Task InvokeAsync(XunitScenario request)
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
