using ActorDist.Lab;

return await LabProgram.RunAsync(LabCommand.Create, args);
