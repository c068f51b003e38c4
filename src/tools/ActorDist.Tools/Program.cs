using ActorDist.Lab;
using ActorDist.Tools;

return await LabProgram.RunAsync(AllCommands.Create, args);
