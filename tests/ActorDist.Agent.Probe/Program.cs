using System.Reflection;
using System.Runtime.Loader;
using ActorDist.Agent.Probe;

// This program was compiled against the newest Akka, and must also accept the files of an older one.
AppDomain.CurrentDomain.AssemblyResolve += (_, request) => new AssemblyName(request.Name) is { Version: not null, Name: { } name }
    && File.Exists(Path.Combine(AppContext.BaseDirectory, $"{name}.dll"))
        ? AssemblyLoadContext.Default.LoadFromAssemblyName(new AssemblyName(name))
        : null;

await File.WriteAllTextAsync(args[0], await Scenario.RunAsync(args[1], args[2]));
