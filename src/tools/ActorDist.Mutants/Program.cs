using ActorDist.Mutants;
using ActorDist.Node;
using ActorDist.Node.Hosting;

const int badUsage = 2;

if (args is ["--list"])
{
    foreach (var each in Mutant.All)
        Console.WriteLine(each.Name);
    return 0;
}

if (args.Length == 0 || Mutant.All.FirstOrDefault(each => string.Equals(each.Name, args[0], StringComparison.Ordinal)) is not { } mutant)
{
    await Console.Error.WriteLineAsync(
        "Runs a deliberately broken node. Usage: actordist-mutant NAME [actordist options]. Names: "
        + $"{string.Join(", ", Mutant.All.Select(each => each.Name))}");
    return badUsage;
}

return await NodeCommand.InvokeAsync(
    NodeCommand.Create((options, cancellation) => NodeProcess.RunAsync(
        options with { Overrides = [.. options.Overrides, .. mutant.Settings] }, mutant.Replace, cancellation)),
    args[1..]);
