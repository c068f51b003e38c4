using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>
/// A new cluster restores the backup of each release. 786902d had none, and <see cref="RestoreRunbookSpec"/> has that of be13fe2.
/// </summary>
[FullTier]
public sealed class StoredBackupSpec : StoredDataTest
{
    [Theory]
    [InlineData("1d6f1c0a")]
    [InlineData("fd468a0a")]
    [InlineData("346c75ae")]
    [InlineData("86934b94")]
    [InlineData("7260e2fc")]
    [InlineData("62a6f627")]
    public async Task A_backup_restores_every_value(string release)
    {
        await RestoreAsync($"stored-by-{release}.backup");

        await AssertValuesAsync(release);
    }
}
