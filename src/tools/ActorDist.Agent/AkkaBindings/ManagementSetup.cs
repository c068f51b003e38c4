using Akka.Hosting;

namespace ActorDist.Agent.AkkaBindings;

/// <summary>Akka.Management's setup class, which overrides HOCON. It is read by name, because the package is optional.</summary>
internal static class ManagementSetup
{
    private const string TypeName = "Akka.Management.AkkaManagementSetup";

    private static readonly string[] AddressProperties = ["HostName", "Port", "BindHostName", "BindPort"];

    /// <summary>Removes the address that the application has set in code, so that the lab's settings apply.</summary>
    public static void ClearAddress(AkkaConfigurationBuilder builder)
    {
        foreach (var setup in builder.Setups.Where(setup => setup.GetType().FullName is TypeName))
        {
            var http = setup.GetType().GetProperty("Http")?.GetValue(setup);
            foreach (var property in AddressProperties)
                http?.GetType().GetProperty(property)?.SetValue(http, value: null);
        }
    }
}
