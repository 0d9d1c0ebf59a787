import '../../examples/systems/systems.test.ts';
