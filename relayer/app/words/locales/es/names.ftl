# Renaming a group, and correcting a member's name.

page-rename = Cambiar el nombre del grupo
submit-rename = Someter a votación
rename-about = El nuevo nombre aparece en todo el sitio cuando se aprueba la propuesta. Los enlaces siguen funcionando.
rename-keeps = Los textos que firman los miembros y las referencias de las transferencias a otros grupos conservan el nombre { $name }.
rename-title = Cambiar el nombre de { $group } a { $name }
do-rename = cambiar el nombre del grupo a «{ $name }»
fault-same-group-name = El grupo ya tiene este nombre.
page-my-name = Corregir mi nombre
submit-my-name = Guardar
submit-propose-name = Pedir este nombre al grupo
my-name-about = Tu nombre cambia de inmediato en { $group }. Quienes tienen un cargo ven tus nombres anteriores hasta que borres tus datos.
my-name-public = Los nombres de este grupo son públicos. Los visitantes ven tu nombre anterior hasta que el grupo vote cambiarlo.
fault-not-a-name = Escribe un nombre, con al menos una letra.
problem-name-invalid = No se puede usar este nombre.
problem-name-needs-decision = Este nombre necesita una votación, porque se parece al de otra persona o compartes tu membresía. Puedes añadir una inicial o pedir este nombre al grupo.
problem-name-changed-often = Puedes cambiar tu nombre 5 veces al día. Vuelve a intentarlo mañana.
problem-name-awaits-import = Podrás cambiar tu nombre cuando se haya importado el archivo del grupo.
page-former-names = Nombres anteriores
former-names-about = Solo quienes tienen un cargo ven esta lista. Los nombres de un miembro desaparecen cuando borra sus datos.
former-names-before = Antes: { $names }
former-names-none = No hay nombres anteriores.
former-names-more = Mostrar más
act-withdraw-joint = Retirar nuestra propuesta
about-withdraw-joint = La votación se detiene en todos los grupos y los votos emitidos no cuentan. Después puedes hacer una propuesta nueva.
