using System.Globalization;
using System.Runtime.CompilerServices;
using ActorDist.Lab.Demo;
using ActorDist.Lab.Simulation.WholeNode;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

namespace ActorDist.SystemTests;

/// <summary>
/// A test whose nodes run in the simulator, so the load on the machine cannot change its result. It gets new fixtures, and can start no
/// other programs. ACTORDIST_SIMULATION_SEED selects another order of events.
/// </summary>
[XunitTestCaseDiscoverer(typeof(Discoverer))]
internal sealed class SimulatedFactAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
    : FactAttribute(sourceFilePath, sourceLineNumber)
{
    private static async Task SimulateAsync(IXunitTestMethod test, CancellationToken cancellation)
    {
        await Simulation.SimulationTest.RequireSimulatorAsync();
        var type = test.TestClass.Class;
        var seed = int.Parse(Environment.GetEnvironmentVariable("ACTORDIST_SIMULATION_SEED") ?? "1", CultureInfo.InvariantCulture);
        var folder = Path.Combine(NodeLogs.Results, "nodes", $"{type.Name}.{test.MethodName}");
        var outcome = await SimulationHostProcess.RunAsync(ClusterPlan.Of(seed), folder, cancellation, type.Assembly.Location, type.FullName!, test.MethodName);
        Assert.True(outcome.Verdict == Verdict.Held, $"Seed {seed}, log {folder}/nodes.log: {outcome.Reason}");
    }

    internal sealed class Discoverer : FactDiscoverer
    {
        protected override IXunitTestCase CreateTestCase(ITestFrameworkDiscoveryOptions discoveryOptions, IXunitTestMethod testMethod, IFactAttribute factAttribute) =>
            new Case(base.CreateTestCase(discoveryOptions, testMethod, factAttribute));
    }

    internal sealed class Case : XunitTestCase, ISelfExecutingXunitTestCase
    {
        [Obsolete("Only for deserialization.")]
        public Case()
        {
        }

        public Case(IXunitTestCase fact)
            : base(
                fact.TestMethod, fact.TestCaseDisplayName, fact.UniqueID, fact.Explicit, testLabel: null, disableParallelization: false,
                skipReason: fact.SkipReason, traits: fact.Traits.ToDictionary(trait => trait.Key, trait => trait.Value.ToHashSet()))
        {
        }

        public async ValueTask<RunSummary> Run(
            ExplicitOption explicitOption, IMessageBus messageBus, object?[] constructorArguments, ExceptionAggregator aggregator,
            CancellationTokenSource cancellationTokenSource, ParallelMode parallelMode, ExecutionScheduler scheduler, FixtureMappingManager methodFixtureMappings) =>
            await new CaseRunner(test => new Runner().Run(
                    test, messageBus, [], explicitOption, aggregator.Clone(), cancellationTokenSource, parallelMode, scheduler, [], methodFixtureMappings))
                .Run(
                    this, await CreateTests(), messageBus, aggregator, cancellationTokenSource, parallelMode, scheduler, TestCaseDisplayName, SkipReason,
                    explicitOption, [], methodFixtureMappings);
    }

    private sealed class CaseRunner(Func<IXunitTest, ValueTask<RunSummary>> run) : XunitTestCaseRunner
    {
        protected override ValueTask<RunSummary> RunTest(XunitTestCaseRunnerContext ctxt, IXunitTest test) => run(test);
    }

    private sealed class Runner : XunitTestRunner
    {
        protected override bool IsTestClassCreatable(XunitTestRunnerContext ctxt) => false;

        protected override ValueTask<TimeSpan> InvokeTest(XunitTestRunnerContext ctxt, object? testClassInstance) => ExecutionTimer.MeasureAsync(() =>
            ctxt.Aggregator.RunAsync(() => new ValueTask(SimulateAsync(ctxt.Test.TestMethod, ctxt.CancellationTokenSource.Token))));
    }
}
