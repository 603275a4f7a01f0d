# Health checks, for the host. `checkup-NAME` is the title of the check NAME.

## Clock

checkup-clock = Reloj

## Mail

checkup-mail = Correo

## Databases

checkup-databases = Bases de datos

## Backups

checkup-backups = Copias de seguridad
