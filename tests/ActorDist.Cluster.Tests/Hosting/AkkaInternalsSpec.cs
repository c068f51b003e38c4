using System.Reflection;
using System.Runtime.Loader;
using System.Text;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Sharding;
using ActorDist.Cluster.Storage;
using Akka.Configuration;
using Akka.Event;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Cluster.Tests.Hosting;

/// <summary>Loads ActorDist against copies of Akka's assemblies in which one internal member is renamed.</summary>
public sealed class AkkaInternalsSpec
{
    [Fact]
    public void Should_bind_everything_in_the_referenced_Akka() => Assert.True(RunStartupChecks());

    [Theory]
    [InlineData("DeletedData")]
    public void An_unused_Akka_member_can_be_renamed_without_effect(string member) => Assert.True(new RenamedAkka(member).Run());

    [Theory]
    [InlineData("LeaderActionsTick")]
    [InlineData("SeenBy")]
    public void A_missing_optional_member_turns_off_only_the_failover_speedup(string member) => Assert.False(new RenamedAkka(member).Run());

    [Theory]
    [InlineData("_stableDeadline")]
    [InlineData("ReadView")]
    [InlineData("GetShardHome")]
    [InlineData("get_DataEnvelope")]
    [InlineData("Reachable")]
    [InlineData("BeginHandOff")]
    [InlineData("GossipTick")]
    [InlineData("DeltaPropagationTick")]
    [InlineData("WriteAck")]
    [InlineData("ElementsMap")]
    public void Should_name_a_missing_member_that_has_no_fallback(string member)
    {
        var error = Assert.Throws<ConfigurationException>(() => new RenamedAkka(member).Run());

        Assert.Contains(member, error.Message, StringComparison.Ordinal);
        Assert.Contains("Use Akka.NET 1.5.", error.Message, StringComparison.Ordinal);
    }

    private static bool RunStartupChecks()
    {
        MonotonicDowningProvider.CheckAkka();
        ShardAllocator.Props("type", ["0"]);
        StrayShardStopper.Props("type");
        new AkkaConfigurationBuilder(new ServiceCollection(), "system").AddNodeStorage(storage: null!).AddCrdts();
        return MembershipRegistration.CanAccelerate(NoLogger.Instance);
    }

    private sealed class RenamedAkka(string member) : AssemblyLoadContext
    {
        public bool Run() => LoadFromAssemblyPath(typeof(AkkaInternalsSpec).Assembly.Location).GetType(typeof(AkkaInternalsSpec).FullName!)!
            .GetMethod(nameof(RunStartupChecks), BindingFlags.NonPublic | BindingFlags.Static)!.CreateDelegate<Func<bool>>()();

        protected override Assembly? Load(AssemblyName assemblyName)
        {
            var path = Path.Combine(AppContext.BaseDirectory, $"{assemblyName.Name}.dll");
            if (assemblyName.Name is not ("Akka.Cluster" or "Akka.Cluster.Sharding" or "Akka.DistributedData"))
                return assemblyName.Name is "ActorDist.Cluster" ? LoadFromAssemblyPath(path) : null;

            // Metadata stores names as null-terminated UTF-8.
            var (image, name) = (File.ReadAllBytes(path), Encoding.UTF8.GetBytes($"{member}\0"));
            while (image.AsSpan().IndexOf(name) is >= 0 and var at)
                image[at] = (byte)'X';
            using var stream = new MemoryStream(image);
            return LoadFromStream(stream);
        }
    }
}
