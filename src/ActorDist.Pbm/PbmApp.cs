using System.Reflection;
using ActorDist.Pbm.CommandLine;
using ActorDist.Pbm.Interactive;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm;

/// <summary>Dispatches a command line to help, a single command, a script or the interactive prompt.</summary>
internal static class PbmApp
{
    /// <returns>An <see cref="ExitCode"/>.</returns>
    public static async Task<int> RunAsync(string[] arguments, TextWriter output, TextWriter errors, CancellationToken cancel)
    {
        try
        {
            var invocation = Invocation.Parse(arguments);
            if (invocation.Version)
            {
                output.WriteLine(Version);
                return ExitCode.Ok;
            }

            if (invocation is { Help: true, Words.Count: 0 })
            {
                output.Write(arguments is [.., "help"] ? HelpText.Overview : HelpText.General);
                return ExitCode.Ok;
            }

            await using var session = new Session(invocation, output, errors);
            return await RunAsync(session, invocation, cancel);
        }
        catch (UsageException wrong)
        {
            errors.WriteLine($"error: {wrong.Message}");
            return ExitCode.Usage;
        }
        catch (CannotConnectException lost)
        {
            errors.WriteLine($"error: {lost.Message}");
            return ExitCode.CannotConnect;
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            errors.WriteLine("cancelled before anything was sent");
            return ExitCode.CommandError;
        }
    }

    private static async Task<int> RunAsync(Session session, Invocation invocation, CancellationToken cancel)
    {
        if (invocation.Script is { } file)
            return await Script.RunAsync(session, file, cancel);

        if (invocation.Words.Count > 0)
            return await session.RunAsync(invocation, cancel);
        if (Console.IsInputRedirected)
            return await Script.RunAsync(session, TextInput.Standard, cancel);
        return await new Repl(session, await session.ConnectAsync(invocation, cancel)).RunAsync();
    }

    /// <summary>The output of <c>--version</c>.</summary>
    public static string Version => $"pbm {Number} of ActorDist";

    private static string Number =>
        typeof(PbmApp).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion.Split('+')[0] ?? "unknown";
}
