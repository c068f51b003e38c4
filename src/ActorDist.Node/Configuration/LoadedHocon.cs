using Akka.Configuration;

namespace ActorDist.Node.Configuration;

/// <summary>The settings files and variables, as they were when the process started.</summary>
/// <param name="All">Every setting, with the defaults.</param>
/// <param name="Given">The settings that the operator has written.</param>
internal sealed record LoadedHocon(Config All, Config Given)
{
    /// <exception cref="SettingException">A file is missing or invalid.</exception>
    public static LoadedHocon Read(NodeOptions options)
    {
        var environment = Environment.GetEnvironmentVariables();
        return new LoadedHocon(HoconLayers.Load(HoconLayers.Shipped, options, environment), HoconLayers.Given(options, environment));
    }
}
