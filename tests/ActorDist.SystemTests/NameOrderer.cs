using ActorDist.SystemTests;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCaseOrderer(typeof(NameOrderer))]
[assembly: TestMethodOrderer(typeof(NameOrderer))]

namespace ActorDist.SystemTests;

/// <summary>
/// Runs the tests of a class by name. They often share a cluster, and xunit's default order differs between clones, so a test that depends
/// on another could pass in one clone and fail in the next.
/// </summary>
public sealed class NameOrderer : ITestCaseOrderer, ITestMethodOrderer
{
    public IReadOnlyCollection<TTestCase> OrderTestCases<TTestCase>(IReadOnlyCollection<TTestCase> testCases)
        where TTestCase : notnull, ITestCase => [.. testCases.OrderBy(each => each.TestCaseDisplayName, StringComparer.Ordinal)];

    public IReadOnlyCollection<TTestMethod?> OrderTestMethods<TTestMethod>(IReadOnlyCollection<TTestMethod?> testMethods)
        where TTestMethod : notnull, ITestMethod => [.. testMethods.OrderBy(each => each?.MethodName, StringComparer.Ordinal)];
}
