using System.Reflection;

namespace ActorDist.Management;

/// <summary>ActorDist's version, such as 0.1.1930. The assembly version is the same in every release.</summary>
internal static class ProductVersion
{
    /// <summary>A checkout's programs have it in their runtime settings, so that a commit changes no assembly.</summary>
    public static string Current { get; } = AppContext.GetData("ActorDist.Version") as string
        ?? typeof(ProductVersion).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion.Split('+')[0];
}
