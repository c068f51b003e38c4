using System.Reflection;
using NetArchTest.Rules;
using Xunit;

namespace ActorDist.Architecture.Tests;

/// <summary>Project references go in one direction only, as listed in <see cref="Allowed"/>.</summary>
public sealed class DependencySpec
{
    private const string Core = "ActorDist.Core";
    private const string Faults = "ActorDist.Faults";
    private const string Bench = "ActorDist.Bench";
    private const string Testbed = "ActorDist.Testbed";
    private const string Harness = "ActorDist.Harness";
    private const string Verification = "ActorDist.Verification";
    private const string Cluster = "ActorDist.Cluster";
    private const string Autoscale = "ActorDist.Autoscale";
    private const string Client = "ActorDist.Client";
    private const string Management = "ActorDist.Management";
    private const string Dashboard = "ActorDist.Dashboard";
    private const string Agent = "ActorDist.Agent";
    private const string Lab = "lab";
    private const string AppTest = "ActorDist.AppTest";
    private const string Course = "ActorDist.Course";
    private const string NodeVerification = "ActorDist.NodeVerification";

    private static readonly string[] All =
    [
        Core, Faults, Verification, Testbed, Cluster, Autoscale, Client, Management, Dashboard, "actordist", "pbm",
        "ActorDist.Simulation", "ActorDist.Testbed.Simulation",
        Agent, Harness, Lab, AppTest, Course, NodeVerification, Bench, "actordist-tools", "actordist-mutant", "actordist-sim",
    ];

    /// <summary>Each assembly, and the assemblies that it may reference.</summary>
    public static TheoryData<string, string[]> Allowed => new()
    {
        { Core, [] },
        { Verification, [] },
        { Client, [] },
        { Faults, [Core] },
        { Testbed, [Client, Verification, Faults, Management, Core] },
        { Management, [Core] },
        { Dashboard, [Management, Core] },
        { Cluster, [Management, Faults, Core] },
        { Autoscale, [Cluster, Management, Faults, Core] },
        { "actordist", [Autoscale, Cluster, Dashboard, Management, Faults, Core] },
        { "pbm", [] },
        { Agent, [Faults, Management, Core] },
        { Harness, [Testbed, Client, Verification, Management, Core] },
        { Lab, [Harness, Testbed, Client, Verification, Faults, Management, Core] },
        { AppTest, [Lab, Agent, Harness, Testbed, Faults, Management, Core, "ActorDist.Simulation", "ActorDist.Testbed.Simulation"] },
        { NodeVerification, [Harness, Testbed, Client, Verification, Management, Core] },
        { Course, [Lab, NodeVerification, Harness, Testbed, Client, Verification, Management, Core] },
        { Bench, [Harness, Testbed, Client, Verification, Management, Core] },
    };

    [Theory]
    [MemberData(nameof(Allowed))]
    public void An_assembly_references_only_its_allowed_dependencies(string assembly, string[] allowed) =>
        // The compiler records a reference only if the code uses that assembly.
        Assert.Empty(Assembly.Load(assembly).GetReferencedAssemblies().Select(seen => seen.Name!).Intersect(All, StringComparer.Ordinal)
            .Except(allowed, StringComparer.Ordinal));

    [Theory]
    [InlineData(Core)]
    [InlineData(Verification)]
    public void The_pure_libraries_do_not_depend_on_Akka(string assembly) =>
        Holds(Types.InAssembly(Assembly.Load(assembly)).ShouldNot().HaveDependencyOn("Akka"));

    /// <summary>Applications that use these run on images without the ASP.NET Core runtime.</summary>
    [Theory]
    [InlineData(Management)]
    [InlineData(Cluster)]
    public void Should_not_need_asp_net_core(string assembly) => Assert.DoesNotContain(
        Assembly.Load(assembly).GetReferencedAssemblies(), used => used.Name!.StartsWith("Microsoft.AspNetCore", StringComparison.Ordinal));

    [Fact]
    public void Core_uses_no_clock_randomness_threads_files_or_network() =>
        Holds(Types.InAssembly(Assembly.Load(Core)).ShouldNot().HaveDependencyOnAny(
            "System.Random",
            "System.TimeProvider",
            "System.Diagnostics.Stopwatch",
            "System.Threading",
            "System.IO.File",
            "System.Net"));

    [Fact]
    public void Scaling_group_logic_uses_no_actors_clock_randomness_or_IO() =>
        Holds(Types.InAssembly(Assembly.Load(Autoscale)).That()
            .ResideInNamespaceMatching(@"^ActorDist\.Autoscale\.(Groups|Tenants|Webhooks)$")
            .ShouldNot().HaveDependencyOnAny(
                "Akka",
                "ActorDist.Cluster",
                "System.Random",
                "System.TimeProvider",
                "System.Threading.Tasks",
                "System.IO.File",
                "System.Net"));

    [Fact]
    public void Node_hosting_does_not_depend_on_individual_features() =>
        Holds(Types.InAssembly(Assembly.Load("actordist")).That().ResideInNamespace("ActorDist.Node.Hosting").ShouldNot().HaveDependencyOnAny(
            Autoscale,
            "ActorDist.Cluster.Backups",
            "ActorDist.Cluster.Crdts",
            "ActorDist.Cluster.Events",
            "ActorDist.Cluster.Overview",
            "ActorDist.Cluster.Quorum",
            "ActorDist.Cluster.Recipes",
            "ActorDist.Cluster.Transactions"));

    [Fact]
    public void Shared_replica_code_does_not_depend_on_any_store() =>
        Holds(Types.InAssembly(Assembly.Load(Cluster)).That().ResideInNamespace("ActorDist.Cluster.Replicas").ShouldNot().HaveDependencyOnAny(
            "ActorDist.Cluster.Crdts",
            "ActorDist.Cluster.Quorum",
            "ActorDist.Cluster.Registers"));

    private static void Holds(ConditionList rule)
    {
        var result = rule.GetResult();
        Assert.True(result.IsSuccessful, string.Join(Environment.NewLine, result.FailingTypeNames ?? []));
    }
}
