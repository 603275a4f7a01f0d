# The host's pages, and what members see of a suspension.

## Access

page-host = Tu sitio
page-other-sites = Otros sitios
host-federation-on = Los grupos de aquí pueden colaborar con grupos de otros sitios.
host-federation-off = La colaboración con otros sitios está desactivada.
host-federation-change = Activarla, desactivarla o bloquear un sitio
host-all-sites = Todos los demás sitios
host-federation-effects = Mientras esté desactivada, ningún grupo puede empezar a colaborar con otro sitio. Los votos desde y hacia los socios actuales esperan, y pueden llegar fuera de plazo.
submit-federation-off = Desactivar
submit-federation-on = Activar
host-group-is-copy = Copia de un grupo de { $site }
host-site-links = Conexiones
host-link-between = { $own } con { $partner }
host-new-epoch-about = Asegúrate de que solo funciona una copia de este sitio. Después inicia una época nueva, que indica al otro sitio que continúe desde aquí.
submit-new-epoch = Iniciar una época nueva
host-key-stolen = ¿Han robado la clave de este sitio?
host-revoke-about = Si un ladrón sustituyó la clave de este sitio en la conexión en los últimos 7 días, aún puedes terminarla. Después los grupos tendrán que vincularse de nuevo.
submit-revoke-site-link = Terminar la conexión
problem-link-unchanged = El otro sitio lo rechazó o no respondió, así que la conexión no ha cambiado.
host-block-site = Bloquear un sitio
field-blocked-site = La dirección del sitio
hint-blocked-site = Como spam.example.org. Este sitio deja de llamarlo y no acepta nada de él.
submit-block-site = Bloquear
host-blocked-sites = Sitios bloqueados
host-unblock = Desbloquear
problem-set-in-file = Esto lo decide el archivo de configuración del sitio, así que no se puede cambiar aquí.
page-become-host = Administrar este sitio
submit-become-host = Pasar a administrarlo
host-link-sign-in = Inicia sesión con la llave de acceso que quieras usar para administrar el sitio, o crea una.
host-link-signed-in = La forma de acceso con la que has iniciado sesión abrirá a partir de ahora la página de administración.
host-other-key = Si administras el sitio, inicia sesión con la llave de acceso que usas para esta página.
problem-host-only = Esta página es para quien administra el sitio. Para obtener acceso, ejecuta esto en el servidor: folkmoot site host-link
problem-host-link = Este enlace ha caducado o ya se usó. Para crear otro, ejecuta esto en el servidor: folkmoot site host-link

## Health

host-health = Estado
host-warning = Tu sitio te necesita: { $subject }
host-gets-warnings = Como administras el sitio, también recibes un correo cuando tenga un problema, elijas lo que elijas aquí.
host-unreachable = Sin embargo, tu sitio aún no puede avisarte por correo si eso cambia.
host-no-mail = Recibe un correo cuando tu sitio te necesite
host-all-well = Nada requiere tu atención.
host-problems = { $count ->
        [one] Un asunto requiere tu atención.
       *[other] { $count } asuntos requieren tu atención.
    }
host-level-ok = Bien
host-level-warning = Aviso
host-level-failing = Fallo
host-clock-question = ¿Es correcta la fecha de arriba?
host-clock-effect = Si la confirmas, terminan todas las votaciones e invitaciones que venzan antes. Solo se puede deshacer restaurando una copia de seguridad.
submit-confirm-clock = Confirmar la fecha y continuar

## Backups

host-no-backups = Todavía no hay copias de seguridad.
host-older-backups = Copias anteriores
host-backup-checked = Comprobada
host-backup-damaged = Dañada
host-backup-made = La copia de seguridad se ha creado y comprobado.
host-backups-about = Estas copias están en la carpeta «backups» del servidor, así que se pierden con él.
submit-back-up-now = Hacer una copia ahora

## Off-site copies

offsite-about = Si se pierde este servidor, una copia y tu código de restauración recuperan el sitio en otro. Las copias están cifradas, así que puedes guardarlas en cualquier lugar. Conserva las dos más recientes y la última completa. Elimina las demás, porque aún contienen datos que los miembros han borrado.
offsite-go = Ir a las copias
offsite-not-ready = La copia aún se está creando. Espera unos minutos y elige de nuevo «Descargar una copia completa».
submit-download-copy = Descargar una copia completa
offsite-mail-subject = La copia semanal de tu sitio
offsite-mail-about = El archivo adjunto es una copia cifrada de { $site }. Guárdala por si se pierde el servidor.
offsite-mail-incomplete = { $count ->
    [one] La copia ocupaba demasiado, así que le falta 1 archivo adjunto. Descarga una copia completa de la página de tu sitio.
   *[other] La copia ocupaba demasiado, así que le faltan { $count } archivos adjuntos. Descarga una copia completa de la página de tu sitio.
    }
offsite-mail-code = Se abre con el código de restauración que se guardó el { $day } y que termina en { $ending }. Para restaurar el sitio, instala Folkmoot en un servidor nuevo y ejecuta:
offsite-mail-delete = Conserva las dos copias más recientes y la última completa. Elimina las demás, porque aún contienen datos que los miembros han borrado.
problem-file-gone = Este archivo ya no está en el sitio. Puede que se perdiera al restaurar el sitio, así que pídeselo a quien lo subió.
page-restore-code = Código de restauración
restore-code-about = Si se pierde este servidor, necesitas este código y una copia del sitio para recuperarlo todo. El sitio te envía por correo una copia cifrada cada semana, o te pide que descargues una.
restore-code-replaces = Este código sustituye al actual en cuanto lo introduzcas. Las copias anteriores solo se abren con el código anterior, así que consérvalo hasta que tengas una copia nueva.
restore-code-yours = Tu código de restauración
restore-code-keep = Guárdalo en un gestor de contraseñas o anótalo. No lo guardes en el servidor ni en tu correo. El sitio no puede volver a mostrarlo.
restore-code-copy = Copiar el código
restore-code-copied = Copiado
submit-code-saved = Ya lo he guardado
restore-code-enter = Introduce el código desde el lugar donde lo guardaste, para comprobar que es correcto.
field-restore-code = Código de restauración
hint-restore-code = Los espacios, los saltos de línea y las mayúsculas no importan.
fault-restore-code-length = Un código de restauración tiene { $length } caracteres después de { $prefix }, y este tiene { $count }. Comprueba que lo has introducido entero y sin nada más.
fault-restore-code-mistyped = Este código tiene una errata. Compáralo con el que guardaste.
fault-restore-code-other = Este código no es el que se acaba de mostrar. Introduce aquel u obtén un código nuevo.
fault-restore-code-replaced = Este no es el código que usa el sitio. Puede que sea uno anterior. Introduce el código en uso u obtén un código nuevo.
restore-code-new = No lo tengo. Obtener un código nuevo
submit-use-restore-code = Usar este código
submit-check-restore-code = Comprobar el código
restore-code-in-use = El código de restauración en uso se guardó el { $day } y termina en { $ending }.
restore-code-accepted = El código es correcto. Las copias nuevas se abren con él.
restore-code-save = Guardar un código de restauración
restore-code-check = Comprobar mi código
restore-code-replace = Sustituir el código

## Groups

host-no-groups = Todavía no hay grupos.
host-manage = Gestionar
host-kilobytes = { $count } kB
host-megabytes = { $count } MB
host-storage-about = El tamaño incluye los nombres, textos y archivos de cada grupo. Esta página no te permite leerlos.
host-group-suspended = Suspendido
host-group-dropped = Retirado
host-suspension = Suspensión
host-suspension-stops = Un grupo suspendido y sus subgrupos no pueden proponer, votar, comentar ni invitar, y los visitantes no pueden abrir sus páginas. Quien lo fundó no puede crear otro grupo.
host-suspension-keeps = Sus miembros pueden seguir leyéndolo todo, y descargar o borrar sus datos. Los plazos siguen corriendo. Una votación interrumpida solo cuenta si su resultado era seguro.
host-suspension-partners = Los grupos asociados ven que está suspendido. Sus decisiones conjuntas solo cuentan si su voto no habría podido cambiar el resultado.
host-suspension-reviews = Este grupo supervisa a { $groups }. Mientras esté suspendido no puede revisar sus pagos, así que no se realizan.
submit-suspend-group = Suspender este grupo
submit-lift-suspension = Levantar la suspensión
host-hand-over = Entregar sus datos
host-hand-over-about = La secretaría del grupo puede descargar su archivo, incluso durante una suspensión.
host-hand-over-command = Crear el archivo en el servidor
host-delete = Eliminar sus datos
host-delete-about = Esto elimina para siempre la lista de miembros, los textos privados, los debates, los archivos y los datos bancarios del grupo. Su registro de votos e importes se conserva. Tus copias de seguridad guardan los datos hasta que se sustituyan, y tus copias externas hasta que las elimines.
field-confirm-group = Escribe el nombre del grupo para confirmar
fault-confirm-group = Escribe el nombre tal como aparece arriba.
submit-delete-group-data = Eliminar los datos para siempre
host-data-deleted = Se han eliminado los datos del grupo.
problem-group-not-suspended = Suspende primero el grupo, y da tiempo a sus miembros para descargar sus datos.
problem-group-dropped = Este grupo figura en el ajuste dropped_groups. Para recuperarlo, quítalo de ahí y reinicia el sitio.
problem-parent-suspended = Es un subgrupo de un grupo suspendido. Levanta primero la suspensión de ese grupo.

## Founders

host-another-group = Alojar otro grupo
host-link-about = El enlace permite a una persona crear un grupo aquí. No da acceso a tus ajustes.
field-link-for = ¿Para quién es?
submit-create-founder-link = Crear un enlace de fundación
host-link-created = Envía este enlace a quien vaya a fundar el grupo
host-link-once = Cópialo ahora. No se volverá a mostrar.
host-link-copy = Copiar enlace
host-unused-links = Enlaces sin usar
host-link-unnamed = Enlace { $id }
host-link-until = Válido hasta el { $day }
host-founders = Quién puede fundar grupos
host-founder-you = Tú
host-founder-of = Miembro de { $groups }
host-founder-no-group = Alguien sin grupo
host-founder-active = Puede crear grupos sin enlace
host-founder-revoked = Permiso revocado
host-founder-restore = Restablecer
problem-founder-link-gone = Ese enlace ya se usó o se revocó.
problem-founder-unknown = Esa persona no figura en la lista.

## For members

suspended-notice = Quien administra el sitio ha suspendido este grupo, así que nadie puede proponer, votar ni comentar. Aún puedes descargar o borrar tus datos.
suspended-archive = Descargar el archivo del grupo
suspended-partner = Quien administra el sitio ha suspendido a { $name }, así que por ahora no puede votar ni registrar pagos.
problem-group-suspended = Quien administra el sitio ha suspendido el grupo, así que por ahora esto no es posible. Sus miembros aún pueden descargar o borrar sus datos.
problem-founder-suspended = No puedes crear un grupo aquí mientras uno de tus grupos esté suspendido. Ponte en contacto con quien administra el sitio.
