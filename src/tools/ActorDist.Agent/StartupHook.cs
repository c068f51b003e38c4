using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using ActorDist.Agent;

/// <summary>
/// The runtime calls this before the <c>Main</c> of an application that <c>lab cluster up --app</c> started. It requires this name, and
/// no namespace.
/// </summary>
#pragma warning disable MA0047
internal static class StartupHook
#pragma warning restore MA0047
{
    public static void Initialize()
    {
        AppDomain.CurrentDomain.AssemblyResolve += (_, request) => Resolve(new AssemblyName(request.Name), request.RequestingAssembly);
        try
        {
            StartAgent();
        }
        catch (Exception e) when (e is TypeLoadException or MemberAccessException)
        {
            Console.Error.WriteLine($"The application's ActorDist or Akka packages do not fit this lab. Update them. {e.Message}");
            Environment.Exit(2);
        }
    }

    /// <summary>A separate method, because compiling it loads assemblies that only <see cref="Resolve"/> finds.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void StartAgent() => AppAgent.Start();

    /// <summary>The application's own copy wins even if it is older, because a process holds only one Akka. The lab has the rest.</summary>
    private static Assembly? Resolve(AssemblyName wanted, Assembly? requester)
    {
        // If the application itself lacks an assembly, it must fail as it would without the lab.
        var lab = Path.GetDirectoryName(typeof(StartupHook).Assembly.Location)!;
        if (!string.Equals(Path.GetDirectoryName(requester?.Location), lab, StringComparison.Ordinal))
            return null;

        var file = $"{wanted.Name}.dll";
        if (wanted.Version is not null && File.Exists(Path.Combine(AppContext.BaseDirectory, file)))
            return AssemblyLoadContext.Default.LoadFromAssemblyName(new AssemblyName(wanted.Name!));

        var own = Path.Combine(lab, file);
        return File.Exists(own) ? AssemblyLoadContext.Default.LoadFromAssemblyPath(own) : null;
    }
}
