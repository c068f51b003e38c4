using ActorDist.Simulation.Runtime;
using Xunit.Sdk;
using Xunit.v3;

namespace ActorDist.Testbed.Simulation;

/// <summary>Wraps an ordinary test case, and hands its tests to <see cref="XunitScenario"/> instead of calling them.</summary>
internal sealed class SimulatedTestCase : XunitTestCase, ISelfExecutingXunitTestCase
{
    private IXunitTestCase _inner = null!;

    [Obsolete("Only for deserialization.")]
    public SimulatedTestCase()
    {
    }

    private SimulatedTestCase(IXunitTestCase inner)
        : base(
            inner.TestMethod, inner.TestCaseDisplayName, inner.UniqueID, inner.Explicit, testLabel: null, inner.DisableParallelization,
            inner.SkipExceptions, inner.SkipReason, inner.SkipType, inner.SkipUnless, inner.SkipWhen,
            inner.Traits.ToDictionary(trait => trait.Key, trait => trait.Value.ToHashSet(StringComparer.Ordinal), StringComparer.Ordinal),
            testMethodArguments: null, inner.SourceFilePath, inner.SourceLineNumber, inner.Timeout)
    {
        _inner = inner;
        // Lets a runner select the tests that tolerate a busy machine.
        Traits.TryAdd("time", new HashSet<string>(StringComparer.Ordinal));
        Traits["time"].Add("simulated");
    }

    public async ValueTask<RunSummary> Run(
        ExplicitOption explicitOption, IMessageBus messageBus, object?[] constructorArguments, ExceptionAggregator aggregator,
        CancellationTokenSource cancellationTokenSource, ParallelMode parallelMode, ExecutionScheduler scheduler,
        FixtureMappingManager methodFixtureMappings)
    {
        var tests = await aggregator.RunAsync(_inner.CreateTests, []);
        if (aggregator.ToException() is { } error)
            return XunitRunnerHelper.FailTestCases(messageBus, cancellationTokenSource, [this], error);
        var runner = new CaseRunner(test => new Runner().Run(
            test, messageBus, [], explicitOption, aggregator.Clone(), cancellationTokenSource, parallelMode, scheduler, [],
            methodFixtureMappings));
        return await runner.Run(
            _inner, tests, messageBus, aggregator, cancellationTokenSource, parallelMode, scheduler, TestCaseDisplayName, SkipReason,
            explicitOption, [], methodFixtureMappings);
    }

    protected override void Serialize(IXunitSerializationInfo info)
    {
        base.Serialize(info);
        info.AddValue(nameof(_inner), _inner, _inner.GetType());
    }

    protected override void Deserialize(IXunitSerializationInfo info)
    {
        base.Deserialize(info);
        _inner = (IXunitTestCase)info.GetValue(nameof(_inner))!;
    }

    internal sealed class Discoverer : IXunitTestCaseDiscoverer
    {
        public async ValueTask<IReadOnlyCollection<IXunitTestCase>> Discover(
            ITestFrameworkDiscoveryOptions discoveryOptions, IXunitTestMethod testMethod, IFactAttribute factAttribute)
        {
            IXunitTestCaseDiscoverer plain = factAttribute is ITheoryAttribute ? new TheoryDiscoverer() : new FactDiscoverer();
            var cases = await plain.Discover(discoveryOptions, testMethod, factAttribute);
            return PrivateRuntime.Unsupported is not null && ((ISimulatedTest)factAttribute).RealTimeIfUnsupported
                ? cases
                : [.. cases.Select(each => each is ExecutionErrorTestCase ? each : new SimulatedTestCase(each))];
        }
    }

    private sealed class CaseRunner(Func<IXunitTest, ValueTask<RunSummary>> run) : XunitTestCaseRunner
    {
        protected override ValueTask<RunSummary> RunTest(XunitTestCaseRunnerContext ctxt, IXunitTest test) => run(test);
    }

    private sealed class Runner : XunitTestRunner
    {
        protected override bool IsTestClassCreatable(XunitTestRunnerContext ctxt) => false;

        protected override ValueTask<TimeSpan> InvokeTest(XunitTestRunnerContext ctxt, object? testClassInstance) =>
            ExecutionTimer.MeasureAsync(() => ctxt.Aggregator.RunAsync(() => new ValueTask(XunitScenario.SweepAsync(ctxt.Test))));
    }
}
