using System.Reflection;
using NetArchTest.Rules;
using Xunit;

namespace ActorDist.Architecture.Tests;

/// <summary>
/// Arrows point one way: Node to Autoscale to Cluster to Faults to Core; Lab to Bench to Testbed to Client, Verification, Faults and
/// Management; Pbm and Client to nobody. Nobody sees the mutants.
/// </summary>
public sealed class DependencySpec
{
    private const string Core = "ActorDist.Core";
    private const string Faults = "ActorDist.Faults";
    private const string Bench = "ActorDist.Bench";
    private const string Testbed = "ActorDist.Testbed";
    private const string Verification = "ActorDist.Verification";
    private const string Cluster = "ActorDist.Cluster";
    private const string Autoscale = "ActorDist.Autoscale";
    private const string Client = "ActorDist.Client";
    private const string Management = "ActorDist.Management";
    private const string Dashboard = "ActorDist.Dashboard";

    private static readonly string[] All = [Core, Faults, Verification, Testbed, Bench, Cluster, Autoscale, Client, "actordist", "pbm", "lab", "actordist-mutant",
        "ActorDist.Simulation", "actordist-sim", "ActorDist.Testbed.Simulation", Management, Dashboard];

    /// <summary>A project's assembly, and those that it may see.</summary>
    public static TheoryData<string, string[]> Allowed => new()
    {
        { Core, [] },
        { Verification, [] },
        { Client, [] },
        { Faults, [Core] },
        { Testbed, [Client, Verification, Faults, Management, Core] },
        { Bench, [Testbed, Client, Verification, Core] },
        { Management, [Core] },
        { Dashboard, [Management, Core] },
        { Cluster, [Management, Faults, Core] },
        { Autoscale, [Cluster, Management, Faults, Core] },
        { "actordist", [Autoscale, Cluster, Dashboard, Management, Faults, Core] },
        { "pbm", [] },
        { "lab", [Bench, Testbed, Client, Verification, Core] },
    };

    [Theory]
    [MemberData(nameof(Allowed))]
    public void Should_see_only_what_lies_below(string assembly, string[] allowed) =>
        // The compiler names only the assemblies of which something is used.
        Assert.Empty(Assembly.Load(assembly).GetReferencedAssemblies().Select(seen => seen.Name!).Intersect(All, StringComparer.Ordinal)
            .Except(allowed, StringComparer.Ordinal));

    [Theory]
    [InlineData(Core)]
    [InlineData(Verification)]
    public void Should_be_free_of_actors(string assembly) =>
        Holds(Types.InAssembly(Assembly.Load(assembly)).ShouldNot().HaveDependencyOn("Akka"));

    /// <summary>Applications that use these run on images without the ASP.NET Core runtime.</summary>
    [Theory]
    [InlineData(Management)]
    [InlineData(Cluster)]
    public void Should_not_need_asp_net_core(string assembly) => Assert.DoesNotContain(
        Assembly.Load(assembly).GetReferencedAssemblies(), used => used.Name!.StartsWith("Microsoft.AspNetCore", StringComparison.Ordinal));

    [Fact]
    public void Should_take_time_and_chance_as_inputs_and_touch_no_file_in_the_core() =>
        Holds(Types.InAssembly(Assembly.Load(Core)).ShouldNot().HaveDependencyOnAny(
            "System.Random",
            "System.TimeProvider",
            "System.Diagnostics.Stopwatch",
            "System.Threading",
            "System.IO.File",
            "System.Net"));

    [Fact]
    public void Should_decide_about_groups_without_actors_time_and_chance() =>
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
    public void Should_put_a_node_together_without_knowing_what_it_can_do() =>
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
    public void Should_keep_what_replicas_share_free_of_those_who_share_it() =>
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
