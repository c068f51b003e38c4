using ActorDist.SystemTests;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCaseOrderer(typeof(NameOrderer))]
[assembly: TestMethodOrderer(typeof(NameOrderer))]
[assembly: TestClassOrderer(typeof(NameOrderer))]

namespace ActorDist.SystemTests;

/// <summary>
/// Runs the classes of a collection and their tests by name. They often share a cluster, and xunit's default order differs between clones,
/// so a test that depends on another could pass in one clone and fail in the next.
/// </summary>
public sealed class NameOrderer : ITestCaseOrderer, ITestMethodOrderer, ITestClassOrderer
{
    public IReadOnlyCollection<TTestClass?> OrderTestClasses<TTestClass>(IReadOnlyCollection<TTestClass?> testClasses)
        where TTestClass : notnull, ITestClass => [.. testClasses.OrderBy(each => each?.TestClassName, StringComparer.Ordinal)];

    public IReadOnlyCollection<TTestCase> OrderTestCases<TTestCase>(IReadOnlyCollection<TTestCase> testCases)
        where TTestCase : notnull, ITestCase => [.. testCases.OrderBy(each => each.TestCaseDisplayName, StringComparer.Ordinal)];

    public IReadOnlyCollection<TTestMethod?> OrderTestMethods<TTestMethod>(IReadOnlyCollection<TTestMethod?> testMethods)
        where TTestMethod : notnull, ITestMethod => [.. testMethods.OrderBy(each => each?.MethodName, StringComparer.Ordinal)];
}
