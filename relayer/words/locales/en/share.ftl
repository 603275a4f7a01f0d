## Shared resources, money, roles and oversight

