using System.Reflection;
using Akka.Hosting;

namespace ActorDist.Agent.AkkaBindings;

/// <summary>Reads the name that an application passed to <c>AddAkka</c>. Seed addresses need it before the actor system exists.</summary>
internal static class HostedSystemName
{
    /// <summary>Null if this version of Akka.Hosting keeps the name elsewhere.</summary>
    public static string? Of(AkkaConfigurationBuilder builder) =>
        typeof(AkkaConfigurationBuilder).GetField("ActorSystemName", BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
            ?.GetValue(builder) as string;
}
