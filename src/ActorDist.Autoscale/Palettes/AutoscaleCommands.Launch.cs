using System.Text;
using System.Text.Json;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;

namespace ActorDist.Autoscale.Palettes;

/// <summary>The commands that read or write a launch configuration.</summary>
internal sealed partial class AutoscaleCommands
{
    private static CommandResponse Saved(string name, GroupAnswer answer, string what, string? warning) =>
        warning is not null && Row(answer, what) is { IsError: false } row
            ? CommandResponse.Rows([row.Msg], RowText.Of($"note: {warning}"), row.Data!)
                .OnTerminal(() => AutoscaleTables.Decision(name, answer, what))
            : Named(name, answer, what);

    private void ProcessLaunches()
    {
        Process("launch", (_, arguments) => Show(arguments, (_, group) =>
            new CommandResponse(Encoding.UTF8.GetString(group.Launch.Span), data: JsonElement.Parse(group.Launch.Span))));
        Process("set-launch", (_, arguments) =>
            Answer(() => SetLaunchAsync(Text(arguments, "group")!, KeyOf(arguments), arguments.Required("launch"))));
    }

    private async Task<CommandResponse> CreateAsync(string tenant, string? key, GroupConfiguration configuration, string? json)
    {
        var (launch, warning) = json is null ? ("{}"u8.ToArray(), _launches?.WarningIfAbsent) : await ReadLaunchAsync(json, key);
        var answer = await _groups.CreateAsync(tenant, key, configuration, launch, []);
        return Saved($"{tenant}/{configuration.Name}", answer, "created", warning);
    }

    private async Task<CommandResponse> SetLaunchAsync(string group, string? key, string json)
    {
        if (await _groups.AddresseeAsync(group, policy: null, webhook: null, key) is not { Outcome: GroupOutcome.Done } meant)
            return NoGroup(group);
        var (launch, warning) = await ReadLaunchAsync(json, key);
        var answer = await _groups.DecideAsync(meant.Group, key, stamp => new GroupCommand.SetLaunch(stamp, launch));
        return Saved(group, answer, "saved", warning);
    }

    private Task<(byte[] Launch, string? Warning)> ReadLaunchAsync(string json, string? key) => _launches?.ReadAsync(json, key)
        ?? throw new CommandRefusedException("Only an ActorDist node takes a launch configuration from pbm. Use ScalingGroups instead.");
}
