using System.Runtime.Versioning;
using System.Security.AccessControl;
using System.Security.Principal;

namespace ActorDist.Management.Files;

/// <summary>Keeps other users of the machine out of files and folders that hold stored values.</summary>
internal static class PrivatePath
{
    private const UnixFileMode OwnerReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private const UnixFileMode GroupAndOthers = UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.GroupExecute
        | UnixFileMode.OtherRead | UnixFileMode.OtherWrite | UnixFileMode.OtherExecute;

    /// <summary>Opens a file for writing. If this creates the file, it is private from the start.</summary>
    public static FileStream OpenFile(string path, FileMode mode, FileShare share)
    {
        var options = new FileStreamOptions { Mode = mode, Access = FileAccess.Write, Share = share };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = OwnerReadWrite;
        var file = new FileStream(path, options);
        if (OperatingSystem.IsWindows() && file.CanSeek)
            TryRestrict(path);
        return file;
    }

    /// <summary>Creates a folder if necessary, and restricts it.</summary>
    public static void CreateFolder(string path)
    {
        Directory.CreateDirectory(path);
        TryRestrict(path);
    }

    /// <summary>
    /// Restricts a folder that the user has named, and our subfolders in it. If it also serves other purposes, as /tmp or a project's
    /// folder does, it keeps its mode. So does a volume that belongs to another user, as on Kubernetes.
    /// </summary>
    /// <param name="path">The folder, which must exist.</param>
    /// <param name="isOurs">Recognizes the name of a subfolder of ours.</param>
    public static void RestrictChosenFolder(string path, Func<string, bool> isOurs)
    {
        var folder = new DirectoryInfo(path);
        var isShared = !OperatingSystem.IsWindows() && folder.UnixFileMode.HasFlag(UnixFileMode.StickyBit);
        foreach (var subfolder in folder.GetDirectories())
        {
            if (isOurs(subfolder.Name))
                TryRestrict(subfolder.FullName);
            else if (subfolder.Name is not "lost+found")
                isShared = true;
        }

        if (!isShared)
            TryRestrict(path);
    }

    /// <summary>Takes all access away from other users. On Windows, the system and the administrators keep theirs.</summary>
    /// <returns>False if the path belongs to another user, or its file system has no permissions.</returns>
    public static bool TryRestrict(string path)
    {
        try
        {
            if (OperatingSystem.IsWindows())
            {
                RestrictOnWindows(path);
                return true;
            }

            var mode = File.GetUnixFileMode(path);
            if ((mode & GroupAndOthers) != UnixFileMode.None)
                File.SetUnixFileMode(path, mode & ~GroupAndOthers);

            // Some network file systems accept the change and ignore it.
            return (File.GetUnixFileMode(path) & GroupAndOthers) == UnixFileMode.None;
        }
        catch (Exception e) when (e is UnauthorizedAccessException or IOException or NotSupportedException or InvalidOperationException)
        {
            return false;
        }
    }

    [SupportedOSPlatform("windows")]
    private static void RestrictOnWindows(string path)
    {
        if (Directory.Exists(path))
        {
            const InheritanceFlags Contents = InheritanceFlags.ContainerInherit | InheritanceFlags.ObjectInherit;
            new DirectoryInfo(path).SetAccessControl(WithOwnerRules(new DirectorySecurity(), Contents));
        }
        else
        {
            new FileInfo(path).SetAccessControl(WithOwnerRules(new FileSecurity(), InheritanceFlags.None));
        }
    }

    [SupportedOSPlatform("windows")]
    private static T WithOwnerRules<T>(T security, InheritanceFlags inheritance)
        where T : FileSystemSecurity
    {
        using var identity = WindowsIdentity.GetCurrent();
        SecurityIdentifier[] owners =
        [
            identity.User!,
            new(WellKnownSidType.LocalSystemSid, domainSid: null),
            new(WellKnownSidType.BuiltinAdministratorsSid, domainSid: null),
        ];
        security.SetAccessRuleProtection(isProtected: true, preserveInheritance: false);
        foreach (var owner in owners)
        {
            security.AddAccessRule(
                new FileSystemAccessRule(owner, FileSystemRights.FullControl, inheritance, PropagationFlags.None, AccessControlType.Allow));
        }

        return security;
    }
}
