namespace ActorDist.Bench.Registers;

/// <summary>A system whose last member is killed once all have started, and stays dead.</summary>
/// <param name="whole">The system, not started yet.</param>
internal sealed class OneDown(ISystemUnderTest whole) : ISystemUnderTest
{
    /// <inheritdoc/>
    public string Name => whole.Name;

    /// <inheritdoc/>
    public IReadOnlyList<ISystemMember> Members => [.. whole.Members.SkipLast(1)];

    /// <inheritdoc/>
    public IReadOnlyList<IRegisterEndpoint> Endpoints => [.. Members.Select(member => member.Endpoint)];

    /// <inheritdoc/>
    public async Task StartAsync(IProgress<string> progress, CancellationToken cancellation)
    {
        await whole.StartAsync(progress, cancellation);
        progress.Report($"killing {whole.Members[^1].Name}");
        await whole.Members[^1].KillAsync(cancellation);
        foreach (var member in Members)
            await member.WaitForWriteAsync(cancellation);
    }

    /// <inheritdoc/>
    public Task PauseAsync(CancellationToken cancellation) => whole.PauseAsync(cancellation);

    /// <inheritdoc/>
    public Task ResumeAsync(CancellationToken cancellation) => whole.ResumeAsync(cancellation);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => whole.DisposeAsync();
}
