## The list of members

people-heading = { $members }; { $count ->
    [one] { $count } usa
   *[other] { $count } usan
    } el sitio
people-name-lost = Nombre perdido
people-no-email = ninguna
people-by-email = Recibe los avisos por correo electrónico
people-on-paper = Recibe los avisos en papel
people-votes-at-meetings = Vota en las reuniones
people-invite = Invitar al sitio
people-listed = En la lista: { $day }
people-can-sign-in = Tiene invitación
people-print-invitation = Imprimir una invitación
people-check-list = Hay personas de una lista anterior sin confirmar como miembros. No tendrán avisos ni cuotas nuevas hasta que las revises.
people-quorum = En el sitio, el cuórum solo cuenta a los miembros con voto que han iniciado sesión. Hoy son { $count } de { $all }.
people-quorum-ahead = En el sitio, el cuórum solo cuenta a los miembros que han iniciado sesión. Estas cifras suponen que todos lo han hecho.

## Lists of people to admit

field-list-kind = Las personas de esta lista
hint-list-kind = Los miembros deben cuotas y reciben avisos aunque nunca inicien sesión. Las personas invitadas pasan a ser miembros al iniciar sesión.
list-kind-members = Ya son miembros
list-kind-invited = Solo están invitadas
list-kind-about-members = Deben las cuotas que haya y reciben avisos, aunque nunca inicien sesión.
list-kind-about-invited = Solo serán miembros si inician sesión.
list-continues = { $count ->
    [one] Una persona ya está en la lista y conserva su cuenta.
   *[other] { $count } personas ya están en la lista y conservan sus cuentas.
    }
review-without-seat = Ya es miembro, pero no ha iniciado sesión. Si recibe una invitación, conserva su cuenta.
review-only-invited = Esto parece vuestra lista de miembros, pero las personas nuevas solo quedarían invitadas. No pagarían cuotas ni recibirían avisos hasta iniciar sesión. Si son miembros, elige «Ya son miembros» más abajo.
review-figures = Las personas nuevas conservan sus fechas, y tesorería recibirá sus importes como borrador cuando se apruebe la lista. Quien tenga un cargo también puede preparar correcciones de los importes de los miembros.
review-draft-email = Cambiar la dirección de correo de { $name } a { $details }.
review-draft-name = Cambiar el nombre de { $name } a { $details }.
review-draft-end = Dar de baja a { $name }. La lista dice { $details }.
review-draft-restore = Volver a dar de alta a { $name }, que está de baja.
review-former = { $name } está de baja desde el { $day }.
review-address-of-former = Tiene la misma dirección de correo que un antiguo miembro.
review-erased = Se { $count ->
    [one] ha borrado el nombre de un antiguo miembro
   *[other] han borrado los nombres de { $count } antiguos miembros
    }, así que no sabemos si están en esta lista. Revisa a las personas nuevas.
field-skip-people = ¿Quieres omitir a alguna de las personas nuevas?
hint-skip-people = Se las invita salvo que las marques.
field-list-drafts = Cambios en los miembros
hint-list-drafts = Otro miembro confirmará los cambios que marques.
review-amounts-wait = Los importes de los miembros no se comparan hasta que tesorería haya anotado las cifras iniciales.
field-list-amounts = Importes que no coinciden con las cuentas
hint-list-amounts = Tesorería recibirá como borrador los que marques. Las cuentas pueden tener cargos y pagos más recientes que la lista.
review-amounts-capital = Corregir el capital social: { $changes }.
review-amounts-dues = Corregir las cuotas pendientes: { $changes }.
review-rates = Cambiar las cuotas periódicas: { $changes }.
review-rates-need-dues = Las cuotas periódicas de los miembros no se leen hasta que tesorería haya fijado la cuota habitual.
field-list-rates = Cuotas que no coinciden con las de los miembros
hint-list-rates = Si lo marcas, tesorería recibirá las cuotas nuevas en un solo borrador.
review-amount = { $name } de { $before } a { $after }
review-amounts-drafted = Tesorería tiene los importes corregidos como borrador.
fault-draft-and-invite = La fila { $row } puede cambiar a un miembro o añadir a otro, pero no ambas cosas.
request-from-member = Ya es miembro y quiere iniciar sesión.
request-from-namesake = Un miembro que se llama { $name } aún no ha iniciado sesión. Si es la misma persona, invítala desde Personas para que conserve su cuenta.
mail-invitation-listed = Ya eres miembro, así que iniciar sesión es opcional. En cualquier caso recibes los avisos y debes las cuotas que haya. Si no eres miembro, díselo a quien te ha invitado.
problem-address-waits = Aún no se ha enviado ningún enlace. Otro miembro debe confirmar antes la nueva dirección, en «Cambios en la lista». Después podrás enviar un enlace nuevo.
problem-address-is-listed = Esta persona está en la lista de miembros. Para cambiar su dirección de correo, secretaría abre su página en Personas y otro miembro confirma el cambio. Después podrás enviar un enlace nuevo.
need-send-link = Un miembro ha pedido un enlace para iniciar sesión
leave-ends-invitations = { $count ->
    [one] Una de tus invitaciones está sin usar y dejará
   *[other] { $count } de tus invitaciones están sin usar y dejarán
    } de funcionar cuando te vayas. Los miembros siguen en la lista, y otra persona puede volver a invitarlos.

## One person's page

entry-status-member = Este miembro no ha iniciado sesión, así que no puede votar en el sitio.
entry-status-invited = Esta persona está invitada y será miembro cuando inicie sesión.
entry-status-unconfirmed = Esta persona estaba en una lista anterior y no se ha confirmado como miembro.
entry-status-former = Esta persona ya no es miembro.
entry-erased = Se han borrado el nombre y la dirección de correo de esta persona.
entry-reference = Referencia bancaria: { $reference }.
entry-paid = Ha pagado { $amount }.
entry-owes = Debe { $amount }.
entry-in-credit = Tiene { $amount } a su favor.
entry-capital = Tiene { $amount } de capital social.
entry-open-account = Ver su cuenta
entry-download = Descargar sus datos
entry-invite-about = La invitación necesita la aprobación habitual del grupo. Después envías o imprimes el enlace, y la persona conserva su cuenta y su referencia bancaria.
entry-invite-waits = Su invitación está pendiente de aprobación.
entry-invite-open = Su invitación está aprobada. { $name } puede enviar o imprimir el enlace.
entry-open-invitation = Abrir la invitación
submit-invite-member = Invitar al sitio
entry-changes = Hacer un cambio
entry-changes-about = Otro miembro confirma cada cambio, y todos los miembros pueden ver que se hizo.
entry-edit = Editar los datos
entry-about-edit = Avisamos del cambio a su dirección de correo actual. Sin dirección, sus avisos se imprimen.
entry-confirm = Confirmar como miembro
entry-about-confirm = Desde entonces debe las cuotas que haya y recibe avisos.
entry-end = Dar de baja
entry-about-end = Deja de tener cuotas y avisos. Si tiene una deuda, la conserva.
entry-restore = Volver a dar de alta
entry-about-restore = Sus cuotas se reanudan con el periodo actual.
entry-join = Unir a otra cuenta
entry-about-join = Úsalo si una persona tiene dos cuentas. La otra cuenta recibe estos cargos y pagos, y las dos referencias bancarias siguen valiendo. Si una de las dos es de un miembro, la persona sigue siéndolo. No se puede deshacer.
entry-erase = Borrar los datos personales
entry-about-erase = Da de baja a la persona y borra su nombre y su dirección de correo. La cuenta conserva su número y sus importes. No se puede deshacer.
entry-detach = ¿Es otra persona?
entry-about-detach = Si otra persona usó esta invitación, propón darla de baja. Cuando otro miembro confirme el error, la persona correcta seguirá en la lista con su cuenta y podrá recibir otra invitación.
submit-change-entry = Pedir este cambio
field-other-account = La otra cuenta
hint-other-account = Escribe su nombre, su número o su referencia bancaria.
fault-entry-state = Este cambio no se puede aplicar ahora a { $name }. Comprueba si es miembro.
fault-entry-signed-in = { $name } ha iniciado sesión, así que solo esa persona o una votación pueden hacer este cambio.
fault-entry-voting = { $name } ha votado en una elección o una votación secreta que sigue abierta. Tramita la baja cuando termine.
fault-entry-join-former = { $name } es miembro, pero la otra cuenta es de alguien que está de baja. Conserva las dos cuentas.
fault-entry-unchanged = Los datos de { $name } son los mismos que antes.
fault-entry-join = Elige otra cuenta para { $name }. Las dos cuentas de un miembro deben tener el mismo nombre; si no coinciden, edita antes el nombre.
fault-entry-twice = { $name } aparece dos veces. Pide un solo cambio por persona.
fault-entry-not-invitable = { $name } ha iniciado sesión, ya tiene una invitación o no es miembro.

## Ending the membership of somebody who has signed in

ended-about = Úsalo si un miembro ha fallecido, se ha mudado o ha renunciado. Otro miembro lo confirma. Deja de tener cuotas, tareas y acceso como cargo, pero conserva su voto hasta que el grupo se lo retire. Recibirá un aviso y podrá deshacerlo.
submit-end-membership = Pedir a otro miembro que confirme
submit-restore-membership = Volver a dar de alta
ended-status = Su baja se anotó el { $day }. Conserva su voto hasta que el grupo se lo retire.
ended-own-status = Tu baja se anotó el { $day }. Para seguir siendo miembro, pulsa el botón de abajo o emite un voto.
ended-own-undo = Sigo siendo miembro
ended-before-voting = Estás de baja. Si votas, vuelves a ser miembro y se reanudan las cuotas que haya.
ended-own-subject = Tus datos como miembro
problem-membership-ended = Se ha anotado tu baja. Si es un error, elige «Sigo siendo miembro» en tu página, en Personas.
ended-own-notice = Se ha anotado la baja de este miembro. Puedes deshacerla, y cualquier voto tuyo la deshace
ended-resumed = { $name } vuelve a ser miembro
ended-removal-heading = Antiguos miembros que aún pueden votar
ended-removal-about = Cuentan para el cuórum de las votaciones del sitio hasta que el grupo les retire el voto.
ended-removal-names = Una sola propuesta retira del grupo a { $names }.
ended-removal-officer = { $name } debe dejar antes su cargo
ended-removal-title = Retirar del grupo a antiguos miembros
ended-removal-since = Está de baja desde el { $day }.
ended-removal-resumed = Estuvo de baja, pero vuelve a ser miembro desde el { $day }.
submit-remove-ended = Proponer la retirada
problem-nobody-to-remove = No hay ningún antiguo miembro que retirar. Puede que alguien ya lo haya propuesto.

## Changes and their log

page-member-list = Cambios en la lista
need-confirm-list-changes = Confirma cambios en la lista de miembros
need-check-member-list = Revisa quién es miembro
list-asked-by = { $name } ha pedido estos cambios
list-waits = A la espera de otro miembro.
submit-confirm-list = Confirmar
submit-discard-list = Descartar
list-unconfirmed = ¿Quién es miembro?
field-listed-members = Personas que no han iniciado sesión
hint-listed-members = Marca a cada persona que sea miembro. Recibirá avisos y deberá cuotas, y tesorería tendrá un borrador de las cuotas que no se le cargaron. Las demás cuentan solo como invitadas.
list-more-unconfirmed = Después de estas aparecerán { $count } más.
submit-check-members = Pedir a otro miembro que confirme
list-lost = Cuentas sin nombre
list-lost-about = Estos nombres se borraron al caducar sus invitaciones. Abre cada cuenta para volver a escribir su nombre o para unirla a la otra cuenta de la misma persona. Si nadie sabe de quién es, borra sus datos. Los importes se conservan.
list-invite = Invitar a miembros al sitio
field-members-to-invite = Miembros sin invitación
hint-members-to-invite = Marca a quienes quieran iniciar sesión. El grupo lo aprueba como cualquier otra invitación.
submit-invite-members = Invitar al sitio
list-candidates = Personas invitadas que aún no son miembros
list-log = Cambios anteriores
list-log-empty = Nadie ha cambiado la lista todavía.
list-asked-edit = Cambiar los datos de { $name }.
list-asked-confirm = Confirmar como miembro: { $name }.
list-asked-dismiss = Contar solo como persona invitada: { $name }.
list-asked-end = Dar de baja a { $name }.
list-asked-restore = Volver a dar de alta a { $name }.
list-asked-detach = Otra persona inició sesión como { $name }. Mantener a { $name } en la lista cuando se dé de baja a esa persona.
list-asked-join = Unir esta cuenta a la de { $details }: { $name }.
list-asked-erase = Borrar para siempre los datos personales de { $name }.
list-logged-edit = { $name }: cambio de { $details }
list-logged-confirm = { $name }: se confirmó como miembro
list-logged-dismiss = { $name }: cuenta solo como persona invitada
list-logged-end = { $name }: baja
list-logged-end-undone = { $name }: baja. La anuló al votar el { $day }
list-logged-restore = { $name }: nueva alta
list-logged-detach = { $name }: inició sesión otra persona
list-logged-join = { $name }: se unieron dos cuentas
list-logged-erase = { $name }: se borraron sus datos personales
correction-listed = De una lista de miembros más reciente
need-choose-rate = Elige la cuota y el primer día de un nuevo miembro
dues-await-rate = No se cargan cuotas hasta que tesorería elija la cuota y el primer día de este miembro.
correction-missed = Cuotas anteriores a la confirmación de estos miembros

## Mail to the address that an entry had before a change

mail-entry-subject = Tus datos como miembro de { $group }
mail-entry-address = La dirección de correo de { $name } ha cambiado en la lista de miembros. Los avisos ya no llegarán a esta dirección.
mail-entry-edit = El nombre o el tipo de miembro de { $name } ha cambiado en la lista de miembros.
mail-entry-end = Se ha dado de baja a { $name }.
mail-entry-restore = Se ha vuelto a dar de alta a { $name }.
mail-entry-mistake = Si no lo esperabas, ponte en contacto con la secretaría del grupo.
